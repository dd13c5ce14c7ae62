import { schema } from '../description/json-schema';
import { binary, operations } from '../description/operation';
import { CONSISTENCY, flag, parameter } from '../description/parameters';

const COMMON = { tenancy: 'none' } as const;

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
    summary: 'Replaces the whole state',
    needs: ['acl:write'],
    query: ['dc', parameter('partial', 'Leaves out objects of a Consul snapshot that are not supported yet', flag)],
    body: binary('application/x-gzip'),
  },
});
