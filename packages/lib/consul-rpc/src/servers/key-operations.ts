import { flag, text } from '@tribune/consul-data/forms';
import * as api from '@tribune/http-api';
import { SERF_HEALTH_CHECK_ID } from '@tribune/model';
import { nodeSpecificRequest } from '../structures/catalog';
import {
  indexedSessions,
  kvsRequest,
  sessionRequest,
  sessionSpecificRequest,
  txnRequest,
  txnResponse,
} from '../structures/keys';
import type { Asked, Read } from './answer';
import { bodyAs, printed, Refusal, unsigned, write, type Json } from './operation';
import { read } from './reads';

const OPERATIONS_MAX = 128;

/** Consul's agents enforce the limit, and its servers do not. */
function valueOf(bytes: Buffer, { valueBytesMax }: Asked): Buffer {
  if (bytes.length <= valueBytesMax) return bytes;
  throw new Refusal(413, `Request body(${bytes.length} bytes) too large, max size: ${valueBytesMax} bytes`);
}

/** The operation that one of these parameters asks for; undefined if none is given. */
function chosen({ query }: Asked, operations: Readonly<Record<string, string>>): string | undefined {
  const given = Object.keys(operations).filter((name) => query.has(name));
  if (given.length > 1) throw new Refusal(400, `Conflicting flags: ${given.join(', ')}`);
  return given[0] && operations[given[0]];
}

function keyOf({ name }: Asked): string {
  if (name === '') throw new Refusal(400, 'Missing key name');
  return name;
}

const deletionOf = (asked: Asked) => ({
  Op: chosen(asked, { cas: 'delete-cas', recurse: 'delete-tree' }) ?? 'delete',
  DirEnt: { Key: asked.query.has('recurse') ? asked.name : keyOf(asked), ModifyIndex: unsigned(asked, 'cas') },
});

const keys: Readonly<Record<string, Read>> = {
  'PUT /v1/kv/{key}': write({
    method: 'KVS.Apply',
    forms: [kvsRequest, flag],
    parameters: ['flags', 'cas', 'acquire', 'release'],
    members: (asked) => ({
      Op: chosen(asked, { cas: 'cas', acquire: 'lock', release: 'unlock' }) ?? 'set',
      DirEnt: {
        Key: keyOf(asked),
        Value: valueOf(asked.bytes, asked),
        Flags: unsigned(asked, 'flags'),
        ModifyIndex: unsigned(asked, 'cas'),
        Session: asked.query.get('acquire') || asked.query.get('release'),
      },
    }),
    // Consul answers false for writes without a condition.
    print: (isDone, { query }) => String(isDone || !['cas', 'acquire', 'release'].some((name) => query.has(name))),
  }),
  'DELETE /v1/kv/{key}': write({
    method: 'KVS.Apply',
    forms: [kvsRequest, flag],
    parameters: ['cas', 'recurse'],
    members: (asked) => deletionOf({ ...asked, query: asked.query.withoutIfOff('recurse') }),
    print: (isDone, { query }) => String(isDone || !query.has('cas')),
  }),
};

const sessionsJson = ({ Sessions }: { readonly Sessions: readonly unknown[] | null }, asked: Asked): string =>
  api.encodeJson((Sessions ?? []).map((one) => printed(api.sessionRecord, one, asked)));

const sessions: Readonly<Record<string, Read>> = {
  'PUT /v1/session/create': write({
    method: 'Session.Apply',
    forms: [sessionRequest, text],
    members(asked) {
      const given = bodyAs(api.newSession(asked.agent, SERF_HEALTH_CHECK_ID), asked);
      // Consul takes the checks of both lists, so a default in one would add to the choice in the other.
      const isChosen = (list: unknown): boolean => JSON.stringify(list) !== JSON.stringify([SERF_HEALTH_CHECK_ID]);
      const lists = [given['NodeChecks'], given['Checks']].filter(isChosen) as (readonly string[] | null)[];
      const NodeChecks = lists.length > 0 ? lists.flatMap((list) => list ?? []) : [SERF_HEALTH_CHECK_ID];
      return { Op: 'create', Session: { ...given, NodeChecks, Checks: null } };
    },
    print: (ID) => JSON.stringify({ ID }),
  }),
  'PUT /v1/session/destroy/{id}': write({
    method: 'Session.Apply',
    forms: [sessionRequest, text],
    members: ({ name }) => ({ Op: 'destroy', Session: { ID: name } }),
  }),
  'PUT /v1/session/renew/{id}': write({
    method: 'Session.Renew',
    forms: [sessionSpecificRequest, indexedSessions],
    members: ({ name }) => ({ SessionID: name, Session: name }),
    print(found, asked) {
      if (!found.Sessions?.length) throw new Refusal(404, `Session id '${asked.name}' not found`);
      return sessionsJson(found, asked);
    },
  }),
  'GET /v1/session/info/{id}': read(
    'Session.Get',
    sessionSpecificRequest,
    indexedSessions,
    ({ name }) => ({ SessionID: name, Session: name }),
    sessionsJson,
  ),
  'GET /v1/session/list': read('Session.List', sessionSpecificRequest, indexedSessions, () => ({}), sessionsJson),
  'GET /v1/session/node/{node}': read(
    'Session.NodeSessions',
    nodeSpecificRequest,
    indexedSessions,
    ({ name }) => ({ Node: name }),
    sessionsJson,
  ),
};

const keyOperation = api.record('KVTxnOp', {
  Verb: api.text,
  Key: api.text,
  Value: api.text,
  Flags: api.uint64,
  Index: api.uint64,
  Session: api.text,
});
const transaction = api.list(api.record('TxnOp', { KV: api.optional(keyOperation) }));

function operationsOf(asked: Asked): readonly object[] {
  if (/"(node|service|check)"\s*:\s*\{/i.test(asked.body))
    throw new Refusal(501, 'A transaction in a datacenter of Consul can only have operations on keys');
  const given = bodyAs(transaction, asked) as unknown as readonly { readonly KV: Json | null }[];
  if (given.length > OPERATIONS_MAX)
    throw new Refusal(413, `Transaction contains too many operations (${given.length} > ${OPERATIONS_MAX})`);
  return given.flatMap(({ KV }) => {
    if (!KV) return [];
    const Value = valueOf(Buffer.from(String(KV['Value']), 'base64'), asked);
    return { KV: { Verb: KV['Verb'], DirEnt: { ...KV, Value, ModifyIndex: KV['Index'] } } };
  });
}

/** Keys, sessions and transactions in a datacenter of Consul. */
export const keyOperations: Readonly<Record<string, Read>> = {
  ...keys,
  ...sessions,
  'PUT /v1/txn': write({
    method: 'Txn.Apply',
    forms: [txnRequest, txnResponse],
    members: (asked) => ({ Ops: operationsOf(asked) }),
    print({ Results, Errors }, asked) {
      const errors = Errors?.map((error) => ({ OpIndex: error!.OpIndex, What: error!.What }));
      if (errors?.length) throw new Refusal(409, JSON.stringify({ Results: null, Errors: errors }));
      const results = (Results ?? []).map((result) => ({ KV: printed(api.keyRecord, result!.KV, asked) }));
      return api.encodeJson({ Results: results, Errors: null });
    },
  }),
};
