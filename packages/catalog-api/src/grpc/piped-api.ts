import { forOutages, type AccessControl } from '@tribune/acl';
import {
  Caller,
  Forward,
  type Demand,
  type DirectQuery,
  type Fallback,
  type Pipeline,
  type Deadlines,
} from '@tribune/pipeline';
import { ApiError, type Sender } from '@tribune/protocol';
import type { Tenant } from '@tribune/tenancy';
import type { RequestBudget } from '@tribune/replica';
import { withApiErrors } from './api-errors';
import { GrpcCall } from './grpc-call';
import type { Forwarding, Method, Methods } from './methods';

export interface PipedApiParts {
  readonly pipeline: Pipeline;
  readonly deadlines: Deadlines;
  readonly access: AccessControl;
  readonly budget?: RequestBudget;
  readonly firstState: () => Promise<unknown> | undefined;
}

/** Who makes the calls. */
export interface Client {
  readonly token: () => string;
  readonly sender: Sender;
  readonly named: Partial<Tenant> | undefined;
  /** The client answers DNS queries, which a restarted server also serves without a leader. */
  readonly isGateway?: boolean | undefined;
}

/** The places at which the methods of an API can run. */
export interface Sources<Api> {
  here(call: GrpcCall): Forwarding<Api>;
  server(): Api;
  /** A client agent itself tries the calls whose values have at most this size. @default it tries none */
  readonly agentBytesMax?: number | undefined;
  /** Only an API whose methods can name a datacenter has this. */
  datacenter?(call: GrpcCall): Forwarding<Api>;
  /** Returns the query with which a client agent answers a call itself. */
  replica?: ((name: keyof Api, args: readonly unknown[]) => DirectQuery<unknown> | undefined) | undefined;
  /** Takes the result of a call that a server has answered. */
  answered?: ((name: keyof Api, args: readonly unknown[], result: unknown) => void) | undefined;
}

type AnyMethod = Method<readonly unknown[]>;

/** A row of a response takes about this long to encode, which happens after the call has left the pipeline. */
const ROW_MS = 0.005;

/** Returns an API whose every call passes the pipeline, and then runs where that has decided. */
export function pipedApi<Api>(methods: Methods<Api>, sources: Sources<Api>, client: Client, parts: PipedApiParts): Api {
  const { sender, named, isGateway } = client;
  const readers = isGateway ? forOutages(parts.access) : parts.access;
  const origin = { node: sender.node, address: sender.address, message: '' };
  const invoke = async (name: keyof Api, method: AnyMethod, args: readonly unknown[]): Promise<unknown> => {
    if (isGateway && method.isWatch) await parts.firstState();
    const runAt = (api: Api | Forwarding<Api>): unknown =>
      (api[name] as (...given: readonly unknown[]) => unknown)(...args);
    const demand = new CallDemand(name as string, method, args, sender);
    const atAgent = demand.bodyBytes <= (sources.agentBytesMax ?? -1) ? method.atAgent?.(...args) : undefined;
    const call = new GrpcCall({
      demand,
      atAgent,
      reach: sender.isComponent ? { ...method.reach, limitedAs: 'none' } : method.reach,
      isRead: method.isRead,
      isWait: method.isWait,
      isGateway,
      datacenter: method.place?.(...args)?.datacenter ?? '',
      caller: new Caller(client.token(), method.isRead ? readers : parts.access, origin),
      named,
      run: (own) => (method.isWait && !atAgent ? new Detached(runAt(sources.here(own))) : runAt(sources.here(own))),
      replicated: sources.replica?.(name, args),
    });
    const outcome = await withApiErrors(() => inTime(call, method, parts));
    call.caller.account?.spendMs(rowsIn(outcome) * ROW_MS);
    if (outcome instanceof Detached) return outcome.result;
    if (!(outcome instanceof Forward)) return outcome;
    if (outcome.to === 'server') {
      const allowed = parts.budget?.take();
      if (allowed) await withApiErrors(() => allowed);
      const asked = runAt(sources.server());
      if (method.isWatch) return asked;
      const result = await (outcome.fallback ? withFallback(asked as Promise<unknown>, outcome.fallback) : asked);
      sources.answered?.(name, args, result);
      return result;
    }
    // The other datacenter gets stored names, so the token's tenant is that of this one.
    if (call.hasTenants) await call.caller.findTenant();
    return withApiErrors(() => runAt(sources.datacenter!(call)));
  };
  const piped = (name: keyof Api, method: AnyMethod): ((...args: unknown[]) => unknown) => {
    if (method.isWatch)
      return (...args) => openedLater(() => invoke(name, method, args) as Promise<AsyncIterable<unknown>>);
    if (method.isRead || method.isWait) return (...args) => invoke(name, method, args);
    return (...args) => withApiErrors(() => parts.deadlines.limit(invoke(name, method, args), 'write'));
  };
  const api: Partial<Record<keyof Api, unknown>> = {};
  for (const name in methods) api[name] = piped(name, methods[name] as AnyMethod);
  return api as Api;
}

/** Resolves with the agent's own answer if the server is lost. */
function withFallback(asked: Promise<unknown>, fallback: Fallback): Promise<unknown> {
  const instead = async (thrown: unknown): Promise<unknown> => {
    const isLost = thrown instanceof ApiError && thrown.code === 'UNAVAILABLE';
    return (isLost ? await fallback.insteadOf('failure') : undefined) ?? Promise.reject(thrown);
  };
  return new Promise(
    (resolve, reject) => void asked.finally(fallback.onOutage(resolve)).catch(instead).then(resolve, reject),
  );
}

/** Opens a watch at its first read. Unlike a generator, this adds no promises to each event of thousands of watchers. */
function openedLater(open: () => Promise<AsyncIterable<unknown>>): AsyncIterableIterator<unknown> {
  let events: AsyncIterator<unknown> | undefined;
  let opening: Promise<AsyncIterator<unknown>> | undefined;
  const opened = () => (opening ??= open().then((watch) => (events = watch[Symbol.asyncIterator]())));
  return {
    next: () => events?.next() ?? opened().then((own) => own.next()),
    async return() {
      await opening?.catch(() => undefined);
      return events?.return?.() ?? { done: true, value: undefined };
    },
    [Symbol.asyncIterator]() {
      return this;
    },
  };
}

/** Sends a call through the pipeline, where a read that waits has a deadline. */
function inTime(call: GrpcCall, { hasSeveralQueries }: AnyMethod, { pipeline, deadlines }: PipedApiParts): unknown {
  const outcome = pipeline(call);
  const mayWait = hasSeveralQueries || !call.hasReadAtOnce;
  return call.isRead && mayWait && outcome instanceof Promise ? deadlines.limit(outcome, 'read') : outcome;
}

/** Hides a promise from the pipeline, which would count the whole wait as work in progress. */
class Detached {
  constructor(readonly result: unknown) {}
}

class CallDemand implements Demand {
  readonly method = 'gRPC';
  readonly goesFirst: boolean;
  readonly bodyBytes: number;
  readonly isBodyInMemory = true;

  constructor(
    readonly route: string,
    method: AnyMethod,
    private readonly args: readonly unknown[],
    private readonly sender: Sender,
  ) {
    this.goesFirst = method.reach.isRenewal;
    this.bodyBytes = method.bytes?.(...args) ?? 0;
  }

  /** A watch has a signal among its arguments. */
  get isOver(): boolean {
    return this.sender.call?.cancelled ?? this.args.some((one) => one instanceof AbortSignal && one.aborted);
  }
}

function rowsIn(outcome: unknown): number {
  const value = (outcome as { readonly value?: unknown } | undefined)?.value;
  return Array.isArray(value) ? value.length : 0;
}
