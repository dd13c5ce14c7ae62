import type { Form } from '@tribune/consul-data/forms';
import { MsgpackWriter, type PackedValue } from '@tribune/formats/msgpack';
import type { CommunityGuard } from '../community-guard';
import type { ConsulAgent } from '../consul-agent';
import type { ApiAnswer, Asker, Parameters, Question, ServerApi } from '../http/server-api';
import type { Meta, ReadOptions } from '../structures/read-options';
import type { LocalState } from './local-state';

/** What methods use, and for whom. */
export interface Call {
  readonly api: ServerApi;
  readonly state: LocalState;
  readonly agent: ConsulAgent;
  readonly signal: AbortSignal;
}

/** Reads a request, and returns the answer as MessagePack. What it throws is told to the client. */
export type Method = (request: PackedValue, call: Call) => Promise<Buffer>;
export type Methods = Readonly<Record<string, Method>>;

export const method =
  <Request>(
    request: Form<Request>,
    answer: Form<unknown>,
    run: (request: Request, call: Call) => Promise<unknown>,
  ): Method =>
  async (packed, call) => {
    const out = new MsgpackWriter();
    answer.write(await run(request.read(packed), call), out);
    return out.finish();
  };

interface WithToken {
  readonly Token: string;
}
/** Members of reads that select rows, where a structure has them. */
interface Selecting extends Partial<ReadOptions> {
  readonly Token: string;
  readonly Datacenter?: string;
  readonly PeerName?: string;
  readonly MergeCentralConfig?: boolean;
  readonly NodeMetaFilters?: Readonly<Record<string, string>> | null;
  readonly Source?: { readonly Node: string };
}

export const askerOf = ({ agent, signal }: Call, { Token: token }: WithToken): Asker => ({ agent, signal, token });

/** A read of the HTTP API. `shape` makes the answer's members of its JSON, which is `null` if nothing was found. */
export const read = <Request extends Selecting>(
  request: Form<Request>,
  answer: Form<unknown>,
  ask: (request: Request) => Question,
  shape: (json: never, request: Request, guard: CommunityGuard) => object,
): Method =>
  method(request, answer, async (given, call) => {
    const question = ask(given);
    const query = { ...readParameters(given), ...question.query };
    const found = await call.api.ask({ ...question, query }, askerOf(call, given));
    return { ...shape(found.json as never, given, call.state.guard), ...metaOf(found) };
  });

/** A write; the answer is what `shape` makes of the JSON. */
export const write = <Request extends WithToken & { readonly Datacenter?: string }>(
  request: Form<Request>,
  answer: Form<unknown>,
  ask: (request: Request) => Question,
  shape: (json: never, request: Request) => unknown = (json) => json,
): Method =>
  method(request, answer, async (given, call) => {
    const question = ask(given);
    const query = { dc: given.Datacenter, ...question.query };
    return shape((await call.api.ask({ ...question, query }, askerOf(call, given))).json as never, given);
  });

export function readParameters(request: Selecting): Parameters {
  const { AllowStale, RequireConsistent, MinQueryIndex = 0, MaxQueryTime = 0, Filter } = request;
  return {
    dc: request.Datacenter,
    stale: AllowStale,
    consistent: RequireConsistent,
    ...(MinQueryIndex > 0 && { index: MinQueryIndex, wait: MaxQueryTime > 0 && `${Math.ceil(MaxQueryTime / 1e6)}ms` }),
    filter: Filter,
    peer: request.PeerName,
    'merge-central-config': request.MergeCentralConfig,
    'node-meta': Object.entries(request.NodeMetaFilters ?? {}).map(([key, value]) => `${key}:${value}`),
    near: request.Source?.Node,
  };
}

const header = (value: string | readonly string[] | undefined): string => String(value ?? '');

export function metaOf({ headers }: ApiAnswer): Meta {
  return {
    Index: Math.max(1, Number(headers['x-consul-index'] ?? 1)),
    // Agents tell their clients of it, and ask again if it is false.
    KnownLeader: headers['x-consul-knownleader'] !== 'false',
    LastContact: Number(headers['x-consul-lastcontact'] ?? 0) * 1e6,
    ConsistencyLevel: header(headers['x-consul-effective-consistency']),
    ResultsFilteredByACLs: headers['x-consul-results-filtered-by-acls'] === 'true',
  };
}
