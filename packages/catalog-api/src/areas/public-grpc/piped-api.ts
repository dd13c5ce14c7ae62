import type { AccessControl } from '@tribune/acl';
import { Caller, Forward, type Demand, type DirectQuery, type Pipeline, type ReadDeadlines } from '@tribune/pipeline';
import type { Sender } from '@tribune/protocol';
import type { Tenancy, Tenant } from '@tribune/tenancy';
import { withApiErrors } from './api-errors';
import { GrpcCall } from './grpc-call';
import type { Method, Methods } from './methods';

export interface PipedApiParts {
  readonly pipeline: Pipeline;
  readonly deadlines: ReadDeadlines;
  readonly access: AccessControl;
  readonly tenancy: Tenancy;
}

/** Who makes the calls. */
export interface Client {
  readonly token: () => string;
  readonly sender: Sender;
  readonly named: Partial<Tenant> | undefined;
}

/** The places at which the methods of an API can run. */
export interface Sources<Api> {
  here(call: GrpcCall): Api;
  server(): Api;
  /** Only an API whose methods can name a datacenter has this. */
  datacenter?(call: GrpcCall): Api;
  /** Returns the query with which a client agent answers a call itself. */
  replica?: ((name: keyof Api, args: readonly unknown[]) => DirectQuery<unknown> | undefined) | undefined;
}

type AnyMethod = Method<readonly unknown[]>;

/** A row of a response takes about this long to encode, which happens after the call has left the pipeline. */
const ROW_MS = 0.005;

/** Returns an API whose every call passes the pipeline, and then runs where that has decided. */
export function pipedApi<Api>(methods: Methods<Api>, sources: Sources<Api>, client: Client, parts: PipedApiParts): Api {
  const { sender, named } = client;
  const origin = { node: sender.node, address: sender.address, message: '' };
  const invoke = async (name: keyof Api, method: AnyMethod, args: readonly unknown[]): Promise<unknown> => {
    const runAt = (api: Api): unknown => (api[name] as (...given: readonly unknown[]) => unknown)(...args);
    const call = new GrpcCall({
      demand: new CallDemand(name as string, method, args, sender),
      reach: sender.isComponent ? { ...method.reach, limitedAs: 'none' } : method.reach,
      isRead: method.isRead,
      datacenter: method.place?.(...args)?.datacenter ?? '',
      caller: new Caller(client.token(), parts.access, origin),
      named,
      hasTenants: parts.tenancy.hasTenants,
      run: (own) => (method.isWait ? new Waiting(runAt(sources.here(own))) : runAt(sources.here(own))),
      replicated: sources.replica?.(name, args),
    });
    const outcome = await withApiErrors(() => inTime(call, parts));
    call.caller.account?.spendMs(rowsIn(outcome) * ROW_MS);
    if (outcome instanceof Waiting) return outcome.result;
    if (!(outcome instanceof Forward)) return outcome;
    if (outcome.to === 'server') return runAt(sources.server());
    // The other datacenter gets stored names, so the token's tenant is that of this one.
    if (call.hasTenants) await call.caller.findTenant();
    return withApiErrors(() => runAt(sources.datacenter!(call)));
  };
  const piped = (name: keyof Api, method: AnyMethod): ((...args: unknown[]) => unknown) =>
    method.isWatch
      ? async function* (...args) {
          yield* (await invoke(name, method, args)) as AsyncIterable<unknown>;
        }
      : (...args) => invoke(name, method, args);
  const api: Partial<Record<keyof Api, unknown>> = {};
  for (const name in methods) api[name] = piped(name, methods[name] as AnyMethod);
  return api as Api;
}

/** Sends a call through the pipeline, where a read that waits has a deadline. */
function inTime(call: GrpcCall, { pipeline, deadlines }: PipedApiParts): unknown {
  const outcome = pipeline(call);
  return call.isRead && !call.hasReadAtOnce && outcome instanceof Promise ? deadlines.limit(outcome) : outcome;
}

/** Hides a promise from the pipeline, which would count the whole wait as work in progress. */
class Waiting {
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
