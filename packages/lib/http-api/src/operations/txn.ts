import { schema } from '../description/json-schema';
import { checkWithTagsOrNull } from '../records/check';
import { instanceWithTagsOrNull } from '../records/instance';
import { nodeRecord } from '../records/node';
import { keyRecord } from '../records/key';
import { json, operations } from '../description/operation';
import { CONSISTENCY, LASTING, flag, parameter } from '../description/parameters';
import { queryMeta } from './query-meta';

const result = schema.object(
  {},
  {
    KV: keyRecord.printedSchema(),
    Node: nodeRecord.printedSchema(),
    Service: instanceWithTagsOrNull.printedSchema(),
    Check: checkWithTagsOrNull.printedSchema(),
  },
);
const error = schema.object({ OpIndex: schema.integer, What: schema.string });
const outcome = schema.titled(
  'TransactionOutcome',
  schema.object(
    { Results: schema.nullable(schema.list(result)), Errors: schema.nullable(schema.list(error)) },
    // Only reads have them.
    queryMeta,
  ),
);

const COMMON = { tenancy: 'none' } as const;

export const txn = operations(COMMON, {
  'PUT /v1/txn': {
    atAgent: 'proposal',
    limitedAs: 'Txn',
    summary: 'Applies operations on keys and the catalog: all, or none',
    needs: 'varies',
    query: [
      ...CONSISTENCY,
      LASTING,
      parameter(
        'bulk',
        'Allows as many keys as a restore, and returns no results. All operations must be `set`, `cas`, `delete` or `delete-cas` of keys',
        flag,
      ),
    ],
    body: json(schema.record('Transaction')),
    answer: json(outcome),
    others: { 409: { description: 'Nothing was applied', content: json(outcome) } },
  },
});
