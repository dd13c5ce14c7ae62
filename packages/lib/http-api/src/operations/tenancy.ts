import { schema } from '../description/json-schema';
import { json, operations } from '../description/operation';
import { READ, UNCHANGED } from '../description/parameters';
import { namespaceRecord, partitionRecord, quotaRecord } from '../records/tenancy';

const { string, integer, object, list, described } = schema;

const COMMON = { limitedAs: 'Tenancy', answeredBy: 'servers', needsTenants: true } as const;

const namespace = namespaceRecord.printedSchema();
const namespaceWrite = {
  query: [UNCHANGED],
  shared: 'configuration',
  needs: 'varies',
  body: json(namespaceRecord.schema()),
  answer: json(namespace),
} as const;

const namespaces = operations(
  { ...COMMON, tenancy: 'partition' },
  {
    'GET /v1/namespaces': {
      summary: 'The namespaces of a partition in which the token has any permission',
      needs: 'varies',
      query: READ,
      answer: json(list(namespace)),
    },
    'GET /v1/namespace/{name}': { summary: 'A namespace', needs: 'varies', query: READ, answer: json(namespace) },
    'PUT /v1/namespace': { ...namespaceWrite, summary: 'Creates or replaces the namespace that the body names' },
    'PUT /v1/namespace/{name}': {
      ...namespaceWrite,
      summary: 'Creates or replaces a namespace. Without `Quota`, its quota stays as it is',
    },
    'DELETE /v1/namespace/{name}': {
      query: [UNCHANGED],
      shared: 'configuration',
      summary: 'Deletes a namespace with everything in it',
      needs: 'varies',
    },
    'GET /v1/namespace-usage': {
      summary: 'What each namespace of a partition uses, and its quota',
      needs: 'varies',
      query: READ,
      answer: json(
        list(
          object(
            {
              Name: string,
              Partition: string,
              Usage: object({
                Keys: integer,
                Bytes: described(
                  'Of everything that it stores, or only of its keys if `TotalBytes` is present',
                  integer,
                ),
                Instances: integer,
                Sessions: integer,
              }),
            },
            {
              Quota: quotaRecord.printedSchema(),
              TotalBytes: described(
                'If its quota counts only keys, what `Bytes` will be once that is set again',
                integer,
              ),
            },
          ),
        ),
      ),
    },
    'PUT /v1/namespace-restore/{name}': {
      summary: 'Undoes the last deletion of a namespace, as long as the history has it',
      needs: ['operator:write'],
      query: ['dc'],
      answer: json(
        object({
          Namespace: namespace,
          Restored: object({ Keys: integer, ConfigEntries: integer, ACLObjects: integer, Instances: integer }),
          NotRestored: described('What could not be restored, and why', list(string)),
        }),
      ),
    },
  },
);

const partition = partitionRecord.printedSchema();
const partitionWrite = {
  shared: 'configuration',
  needs: ['operator:write'],
  body: json(partitionRecord.schema()),
  answer: json(partition),
} as const;

const partitions = operations(
  { ...COMMON, tenancy: 'none' },
  {
    'GET /v1/partitions': {
      summary: "The admin partitions: all of them with `operator:read`, otherwise the token's own",
      needs: 'varies',
      query: READ,
      answer: json(list(partition)),
    },
    'GET /v1/partition/{name}': {
      summary: 'An admin partition',
      needs: 'varies',
      query: READ,
      answer: json(partition),
    },
    'PUT /v1/partition': { ...partitionWrite, summary: 'Creates or replaces the admin partition that the body names' },
    'PUT /v1/partition/{name}': { ...partitionWrite, summary: 'Creates or replaces an admin partition' },
    'DELETE /v1/partition/{name}': {
      shared: 'configuration',
      summary: 'Deletes an admin partition with everything in it',
      needs: ['operator:write'],
    },
  },
);

export const tenancy = { ...namespaces, ...partitions };
