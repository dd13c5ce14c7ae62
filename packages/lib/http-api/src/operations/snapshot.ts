import { schema } from '../description/json-schema';
import { binary, json, operations } from '../description/operation';
import { CONSISTENCY, flag, parameter } from '../description/parameters';

const COMMON = { tenancy: 'none' } as const;

const RESTORE_QUERY = [
  'dc',
  parameter('acls', 'Also restores the ACL objects in the cluster that has saved the snapshot', flag),
  parameter('partial', 'Leaves out objects of a Consul snapshot that are not supported yet', flag),
] as const;

const report = schema.titled(
  'RestoreReport',
  schema.object({
    SameCluster: schema.described(
      'This cluster has saved the snapshot, so its sessions, locks and access stay. Otherwise everything is replaced',
      schema.boolean,
    ),
    Records: schema.described(
      'The kinds of records in which the snapshot differs from the present state',
      schema.list(
        schema.object({
          Kind: schema.described('Such as `keys`, `sessions` or `ACL tokens`', schema.string),
          Added: schema.integer,
          Changed: schema.integer,
          Removed: schema.integer,
          Kept: schema.described('Present records that stay, although the snapshot differs', schema.integer),
          LeftOut: schema.described('Records of the snapshot that do not return', schema.integer),
        }),
      ),
    ),
  }),
);

export const snapshot = operations(COMMON, {
  'GET /v1/snapshot': {
    summary: 'Saves the whole state',
    needs: ['acl:write'],
    query: [
      ...CONSISTENCY,
      parameter('pending', 'The snapshot counts as saved only after `PUT /v1/snapshot/stored`', flag),
    ],
    answer: binary('application/x-gzip'),
  },
  'PUT /v1/snapshot/stored': {
    summary: 'Records that a snapshot was verified and stored',
    needs: ['acl:write'],
    query: ['dc', parameter('size', 'The size of its file in bytes', schema.integer)],
  },
  'PUT /v1/snapshot': {
    summary: 'Restores a snapshot. The cluster that has saved it keeps its sessions, locks and access',
    needs: ['acl:write'],
    query: [...RESTORE_QUERY, parameter('report', 'Says what has changed. Otherwise the response is empty', flag)],
    body: binary('application/x-gzip'),
    answer: json(report),
  },
  'POST /v1/snapshot/plan': {
    summary: 'Says what restoring a snapshot would change and keep',
    needs: ['acl:write'],
    hasHistory: false,
    query: RESTORE_QUERY,
    body: binary('application/x-gzip'),
    answer: json(report),
  },
});
