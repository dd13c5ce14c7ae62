import { schema } from '../description/json-schema';
import { json, operations } from '../description/operation';
import { flag, parameter } from '../description/parameters';
import { tenantMembers } from './past';

const members = schema.map(schema.any);
const listOf = (description: string) => schema.described(description, schema.list(members));

const directory = schema.titled(
  'Directory',
  schema.object(
    {},
    {
      Keys: listOf('Each has `Key`, `Value` in base64 and `Flags`, and can have `Namespace` and `Partition`'),
      ConfigEntries: listOf('As for `PUT /v1/config`'),
      Policies: listOf('As for `PUT /v1/acl/policy`, and found by name'),
      Roles: listOf('As for `PUT /v1/acl/role`, and found by name'),
      Queries: listOf('As for `POST /v1/query`, and found by name'),
    },
  ),
);

const named = {
  Kind: schema.described(
    '`key`, `acl-policy`, `acl-role`, `prepared-query`, or a kind of configuration entry',
    schema.string,
  ),
  Name: schema.string,
};
const claim = schema.object(
  {
    ...named,
    Directory: schema.described('The other directory; empty if the token may not read its record', schema.string),
  },
  tenantMembers,
);
const effect = schema.object({
  Kind: schema.oneOf('canary', 'proposal', 'lock'),
  ID: schema.described('Of the change of the key, or of the session', schema.string),
  Effect: schema.described(
    'The apply `ends` it, `keeps` it, or `completes` it by writing the same value. If it `blocks`, the apply fails until it is withdrawn',
    schema.oneOf('ends', 'keeps', 'completes', 'blocks'),
  ),
});
const change = schema.object(
  {
    ...named,
    Before: schema.described('Null: it is created', schema.nullable(members)),
    After: schema.described('Null: it is deleted', schema.nullable(members)),
    IsMasked: schema.described('It is secret, so its values are `<hidden>` or `<hidden, changed>`', schema.boolean),
    NeedsApproval: schema.boolean,
    IsFinal: schema.described(
      'It cannot be undone, because the history lacks a secret or the whole change',
      schema.boolean,
    ),
    IsUnrecorded: schema.described('The history is disabled, or excludes the change', schema.boolean),
    Effects: schema.described('The canary, the proposal and the lock of a key', schema.list(effect)),
  },
  tenantMembers,
);

const verdict = schema.described(
  '`conditional`: it depends on the request',
  schema.oneOf('allow', 'deny', 'conditional', 'default'),
);
const call = schema.object({
  Source: schema.described('`*` stands for the services that no other intention names', schema.string),
  SourcePeer: schema.string,
  Destination: schema.string,
  Before: verdict,
  After: verdict,
});

const place = schema.described('A place in the request, such as `Roles[0]`; empty for the whole', schema.string);

const plan = schema.titled(
  'Plan',
  schema.object({
    ID: schema.described(
      'For `?plan=`. It changes with the request, and with each stored object that the plan concerns',
      schema.string,
    ),
    Problems: schema.described(
      'With any, the other members are empty',
      schema.list(schema.object({ Place: place, Message: schema.string })),
    ),
    Changes: schema.list(change),
    Calls: schema.described('The calls in the mesh whose verdict changes', schema.list(call)),
    OmittedCalls: schema.integer,
    Unpruned: schema.described('What `prune` would delete', schema.list(schema.object(named, tenantMembers))),
    Unconfirmed: schema.described(
      'What only a record lists that was written as an ordinary key. The directory does not manage or prune it',
      schema.list(schema.object(named, tenantMembers)),
    ),
    HandedOver: schema.described('What the directory no longer holds, and leaves to another one', schema.list(claim)),
    Conflicts: schema.described(
      'What the directory holds, although it belongs to another one. A change of such an object is among the `Problems`',
      schema.list(claim),
    ),
    Undoes: schema.described('The revision that an undo reverts, or has reverted already; otherwise 0', schema.integer),
    Adopted: schema.described('The number of unchanged objects that the directory begins to manage', schema.integer),
    Schemas: schema.described(
      'What the leader will compare with schemas: the rule itself if `Place` names it, and the keys at these positions of the request',
      schema.list(
        schema.object({ Rule: schema.string, Schema: schema.any, Place: place, Keys: schema.list(schema.integer) }),
      ),
    ),
  }),
);

const QUERY = [
  'dc',
  parameter('id', 'Tells the directory from others with its name. After an apply with it, every request needs it'),
  parameter(
    'secret',
    'Masks the values of the objects whose path begins with this: `kv/KEY` or `KIND/NAME`. Can be repeated',
    schema.list(schema.string),
  ),
  parameter('prune', 'Also deletes what the directory has managed and no longer holds', flag),
  parameter(
    'undo',
    'In place of a body: reverts the apply with this revision, or the `last` one. Repeating it changes nothing',
  ),
] as const;

const COMMON = {
  answeredBy: 'servers',
  limitedAs: 'Txn',
  standsFor: ['/v1/kv/', '/v1/config/', '/v1/acl/policy/', '/v1/acl/role/', '/v1/query/'],
} as const;

export const apply = operations(COMMON, {
  'POST /v1/plan/{name}': {
    summary: 'Validates the objects of a directory together, and says what applying them would change',
    needs: 'varies',
    hasHistory: false,
    query: QUERY,
    body: json(directory),
    answer: json(plan),
  },
  'PUT /v1/apply/{name}': {
    summary: 'Writes the keys, configuration entries, policies, roles and queries of a directory: all, or none',
    needs: 'varies',
    query: [...QUERY, parameter('plan', 'Writes only if the plan still has this `ID`; otherwise the status is 409')],
    body: json(directory),
    answer: json(
      schema.object({
        Revision: schema.described('For `?undo=`; 0 if there was nothing to write', schema.integer),
        Changed: schema.described('The number of objects that have changed', schema.integer),
      }),
    ),
  },
});
