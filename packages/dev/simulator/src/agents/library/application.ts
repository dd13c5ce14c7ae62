import { createRequire } from 'node:module';
import { join } from 'node:path';
import type * as Library from '@tribune/client';
import type * as GrpcApi from '@tribune/client/grpc-api';
import { Machine } from '../../machine/machine';
import type { SimProcess } from '../../machine/process';
import type { Cluster } from '../cluster';
import type { Agent } from '../deployment';
import type { Tenure } from '../history';
import { PORTS, TOKENS } from '../settings';
import type { Workload } from '../workloads/workload';
import { loseResets, Mishaps } from './mishaps';

export const SERVICE = 'library';
export const LEASE_TTL_MS = 45_000;
/** With this deadline, a call also gives up during a mishap if it has only one agent to ask. */
const TIMEOUT_MS = 10_000;

/** A process that uses `@tribune/client`, in a container whose links can be cut separately. */
export class Application {
  readonly process: SimProcess;
  readonly mishaps: Mishaps;
  /** The last confirmation of each instance that it keeps in the catalog. */
  readonly instances = new Map<string, Tenure | undefined>();
  private readonly load: <T>(name: string) => T;

  /** @param addresses each agent's address, which follows its `catalog-api` */
  constructor(
    readonly name: string,
    readonly workload: Workload,
    private readonly cluster: Cluster,
    private readonly addresses: ReadonlyMap<Agent, string>,
  ) {
    const { applications, network, timeline, rollout } = cluster;
    const checkout = rollout.currentCheckout;
    const { resolve } = createRequire(join(checkout, 'packages/client/package.json'));
    this.process = new Machine(name, network.freeAddress(), timeline, network, applications.machine).spawn({
      checkout,
    });
    applications.adopt(this.process);
    this.load = (module) => this.process.require(resolve(module));
    this.mishaps = new Mishaps(this.process, () => workload.history.recoveredMs === Infinity);
    this.mishaps.follow(this.load('@grpc/grpc-js'));
    loseResets(this.load('@grpc/grpc-js/build/src/subchannel-call'));
  }

  /** A build from before 0.6.0 uses HTTP in any case. */
  tribune(wanted: 'http' | 'grpc'): Library.Tribune {
    const { Tribune } = this.load<typeof Library>('@tribune/client');
    const { grpcTransport: transport } = this.load<Partial<typeof GrpcApi>>('@tribune/client/grpc-api');
    const { agents } = this.cluster;
    return wanted === 'grpc' && transport
      ? new Tribune({ ...this.options(agents, PORTS.grpc), transport })
      : new Tribune({ ...this.options(agents, PORTS.http), fetch: this.mishaps.fetch });
  }

  connectGrpc(): GrpcApi.GrpcApi {
    const options = { ...this.options(this.cluster.agents, PORTS.grpc), timeoutMs: TIMEOUT_MS };
    return this.load<typeof GrpcApi>('@tribune/client/grpc-api').connectGrpc(options);
  }

  /** Notes that the servers have confirmed a registration that was sent at this time. */
  confirmed(id: string, sentMs: number): void {
    const tenure: Tenure = { kind: 'lease', holder: id, sentMs, validUntilMs: sentMs + LEASE_TTL_MS };
    this.instances.set(id, tenure);
    this.workload.history.tenures.push(tenure);
  }

  /** Notes a lock as held, until this time has passed or `lost` aborts. */
  async hold(held: Pick<Tenure, 'lock' | 'sentMs' | 'fencingToken'>, lost: AbortSignal, spanMs: number): Promise<void> {
    const { workload } = this;
    if (lost.aborted) return;
    const tenure: Tenure = { kind: 'session', holder: this.name, validUntilMs: Infinity, ...held };
    tenure.lockedMs = workload.nowMs;
    workload.history.tenures.push(tenure);
    const over = new AbortController();
    await new Promise<void>((resolve) => {
      lost.addEventListener('abort', () => resolve(), { signal: over.signal });
      this.process.after(spanMs, resolve);
    });
    over.abort();
    tenure.unlockedMs = workload.nowMs;
  }

  /** Repeats a step until the workloads end. Its errors are those of faults, and the checkers judge their effects. */
  repeat(pauseMs: number, step: () => Promise<unknown>): void {
    void this.workload.repeat(pauseMs, () => step().catch(this.warn));
  }

  readonly warn = ({ message }: Error): void => this.process.print(message);

  private options(
    agents: readonly Agent[],
    port: number,
  ): Pick<Library.TribuneOptions, 'address' | 'token' | 'onWarning'> {
    const first = this.cluster.timeline.random.integer(agents.length);
    const address = [...agents.slice(first), ...agents.slice(0, first)].map(
      (one) => `http://${this.addresses.get(one)}:${port}`,
    );
    return { address, token: TOKENS.application, onWarning: this.warn };
  }
}
