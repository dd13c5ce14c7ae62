import type { KvAction, KvAnswer, KvRow } from '../../checkers/kv-history';
import type { Agent } from '../deployment';
import { TOKENS } from '../settings';
import { KV } from './subjects';
import type { Workload } from './workload';

/** Clients move on to new keys after this time, which keeps the search for a linearization short. */
const KEY_LIFE_MS = 20_000;

type Action = Extract<KvAction, { kind: 'get' | 'put' | 'cas' | 'delete' }>;
/** Returns undefined if the outcome is unknown. */
type Interface = (workload: Workload, agent: Agent, key: string, action: Action) => Promise<KvAnswer | undefined>;

const rowOf = (value: string, modifyIndex: number): KvRow => ({ value, modifyIndex, lockIndex: 0, session: '' });

const byHttp: Interface = async (workload, agent, key, action) => {
  const method = { get: 'GET', put: 'PUT', cas: 'PUT', delete: 'DELETE' }[action.kind];
  const path = `/kv/${key}${action.kind === 'cas' ? `?cas=${action.index}` : ''}`;
  const { status, text } = await workload.http(agent, {
    method,
    path,
    body: 'value' in action ? action.value : undefined,
  });
  if (status === 404 && action.kind === 'get') return { row: undefined };
  if (status !== 200) return undefined;
  if (action.kind !== 'get') return { done: text.trim() === 'true' };
  const [{ Value, ModifyIndex }] = JSON.parse(text) as [{ Value: string; ModifyIndex: number }];
  return { row: rowOf(atob(Value), ModifyIndex) };
};

interface KvResponse {
  readonly entry?: { readonly value: Buffer; readonly modifyIndex: string } | null;
  readonly written?: boolean;
}

const byGrpc: Interface = async (workload, agent, key, action) => {
  const method = { get: 'Get', put: 'Put', cas: 'Put', delete: 'Delete' }[action.kind];
  const value = 'value' in action ? Buffer.from(action.value) : undefined;
  const request = { key, value, cas: action.kind === 'cas' ? action.index : undefined };
  const call = workload.clients.call<KvResponse>(agent, {
    service: KV,
    method,
    token: TOKENS.application,
    request,
  });
  const { response } = await (action.kind === 'get' ? call : workload.timeWrite(agent, `gRPC ${method}`, call));
  if (!response) return undefined;
  if (action.kind !== 'get') return { done: response.written ?? true };
  return {
    row: response.entry ? rowOf(response.entry.value.toString(), Number(response.entry.modifyIndex)) : undefined,
  };
};

/** A client that reads, writes, swaps and deletes keys that others use at the same time. */
export function useRegisters(workload: Workload, client: number): Promise<void> {
  const { timeline, history } = workload;
  let [index, count] = [0, 0];
  return workload.repeat(1_500, async () => {
    const key = `registers/${Math.floor(workload.nowMs / KEY_LIFE_MS)}`;
    const value = `${client}-${++count}`;
    const action = timeline.pick<Action>([
      ...([{ kind: 'get' }, { kind: 'get' }, { kind: 'get' }, { kind: 'delete' }] as const),
      { kind: 'put', value },
      { kind: 'cas', index, value },
    ]);
    const calledAt = workload.nowMs;
    const answer = await timeline.pick([byHttp, byHttp, byGrpc])(workload, workload.anyAgent(), key, action);
    history.operations.push({ key, action, answer, client, calledAt, returnedAt: answer ? workload.nowMs : Infinity });
    if (answer && 'row' in answer) index = answer.row?.modifyIndex ?? 0;
  });
}
