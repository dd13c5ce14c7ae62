import { schema } from '../description/json-schema';
import { json, operations } from '../description/operation';

const COMMON = { limitedAs: 'none', tenancy: 'none' } as const;

export const status = operations(COMMON, {
  'GET /v1/status/leader': {
    summary: 'Address and port of the Raft leader; empty if there is none',
    query: ['dc'],
    answer: json(schema.string),
  },
  'GET /v1/status/peers': {
    summary: 'Addresses and ports of the Raft servers',
    query: ['dc'],
    answer: json(schema.list(schema.string)),
  },
});
