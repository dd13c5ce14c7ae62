import { schema } from '../description/json-schema';
import { binary, json, operations } from '../description/operation';
import { flag, parameter, READ } from '../description/parameters';
import { tenantMembers } from './past';

const bytes = schema.nullable(schema.bytes);

const change = schema.titled(
  'KeyChange',
  schema.object(
    {
      ID: schema.described('Names this change, for `approve`, `release` and `withdraw`', schema.string),
      Key: schema.string,
      State: schema.described(
        '`waiting` for approval, `staged` for the canaries, `ended` if it was rolled back, or `outdated` since somebody has written the key',
        schema.oneOf('waiting', 'staged', 'ended', 'outdated'),
      ),
      Value: schema.described('Null: the key is deleted', bytes),
      Flags: schema.uint64,
      Before: schema.described('The current value; null: there is no key', bytes),
      Author: schema.described('The accessor of the token', schema.string),
      AuthorName: schema.string,
      Reason: schema.string,
      Time: schema.time,
      First: schema.described(
        'The clients that get the value first; null: all get it at once',
        schema.nullable(schema.list(schema.string)),
      ),
      Service: schema.described('The value is rolled back when more instances of this service fail', schema.string),
      ApprovedBy: schema.described("The approver's accessor", schema.string),
      Until: schema.described('When a canary value is rolled back', schema.nullable(schema.time)),
    },
    {
      BeforeFlags: schema.described('The current flags, if there is a key', schema.uint64),
      Ended: schema.described('Why it has gone back', schema.string),
      ...tenantMembers,
    },
  ),
);
const state = json(
  schema.object(
    {
      State: schema.described('`done`: all clients have the value', schema.oneOf('waiting', 'staged', 'done')),
    },
    {
      Nodes: schema.described('With `first`: how many of the nodes that the token may read match', schema.integer),
      Warnings: schema.described(
        'What will not work as intended, such as a selector that matches nothing',
        schema.list(schema.string),
      ),
    },
  ),
);

export const keyChange = operations({
  'GET /v1/key-changes': {
    atAgent: 'withoutAcls',
    summary: 'Changes of keys that wait for approval, or that only some clients have',
    needs: ['key:read'],
    query: [...READ, parameter('prefix', 'Only keys that begin like this')],
    answer: json(schema.list(change)),
  },
  'GET /v1/key-change/nodes/{key}': {
    atAgent: 'withoutAcls',
    summary: 'The nodes whose clients have the canary value of a key, or will get it after the approval',
    needs: ['key:read', 'node:read'],
    query: READ,
    answer: json(schema.list(schema.string)),
  },
  'GET /v1/key-rules/{key}': {
    atAgent: 'withoutAcls',
    summary: 'The rules that apply to a key',
    needs: ['key:read'],
    query: READ,
    answer: json(
      schema.object({
        NeedsApproval: schema.described('Whether changes need approval', schema.boolean),
        Rules: schema.list(
          schema.object({ Name: schema.string, Keys: schema.string, Schema: schema.nullable(schema.any) }),
        ),
      }),
    ),
  },
  'PUT /v1/key-change/propose/{key}': {
    summary: 'Proposes a value. Unless a rule requires approval, the canaries get it immediately',
    needs: ['key:write'],
    query: [
      'dc',
      'cas',
      parameter('flags', 'A number that is stored with the value', schema.uint64),
      parameter('delete', 'In place of a body: the key is to be deleted', flag),
      parameter(
        'first',
        'Who gets the value before all others: a share such as `10%`, or metadata of the node as `name=value`. Can be repeated',
        schema.list(schema.string),
      ),
      parameter('for', 'The time after which the value goes back, unless it was released. Default: `1h`'),
      parameter('service', 'The value also goes back when more instances of this service fail'),
    ],
    body: binary('application/octet-stream'),
    answer: state,
  },
  'PUT /v1/key-change/approve/{key}': {
    summary: 'Approves the proposed change of a key. Not possible for its author',
    needs: ['key:write'],
    query: [
      'dc',
      parameter('id', 'The `ID` of the change that was reviewed. It is required after another proposal was withdrawn'),
    ],
    answer: state,
  },
  'PUT /v1/key-change/release/{key}': {
    summary: 'Gives a value to everybody that only some clients have',
    needs: ['key:write'],
    query: ['dc', parameter('id', 'The `ID` of the change that was reviewed')],
    answer: state,
  },
  'PUT /v1/key-change/withdraw/{key}': {
    summary: 'Withdraws a proposal, or rolls back a canary value',
    needs: ['key:write'],
    query: ['dc', parameter('id', 'The `ID` of the change that was reviewed. Without it, any change of the key ends')],
    answer: json(schema.boolean),
  },
});
