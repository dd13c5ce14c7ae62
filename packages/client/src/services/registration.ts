import { randomBytes } from 'node:crypto';
import type { TribuneError } from '../errors';
import { pause } from '../transport/backoff';
import { isRefused } from '../transport/retry';
import type { Transport } from '../transport/transport';
import { checkDefinition, type ServiceDefinition } from './definition';
import { Lease } from './lease';
import type { Registrar } from './registrar';
import { Suspension } from './suspension';

export interface ReleaseOptions {
  /** How long requests can still arrive from clients that have not heard of it. The process must answer them. Default: 0. */
  readonly drainMs?: number;
}

export interface RegisterOptions extends ServiceDefinition {
  /**
   * How the servers notice that this process has died. With a lease, the instance is then gone after `ttlMs` (default: 15 s).
   * `false`: it belongs to the agent that answers, which needs HTTP and is the only way that Consul has. Default: a lease where there are any.
   */
  readonly lease?: { readonly ttlMs?: number } | false;
  /**
   * Ends the attempt to register. A request on its way gets two seconds more. If it succeeds, the instance is removed, and a predecessor
   * with its `id` registers again at its next renewal. If the agent does not respond, the instance can stay until its TTL ends.
   */
  readonly signal?: AbortSignal;
}

type Part = 'definition' | 'suspension';

const TTL_MS = 15_000;
const RETRY_MS = 1_000;
const ANSWER_MS = 2_000;

/** A request that is given up may still succeed, and a removal could overtake it. So the removal waits for its response. */
async function registerUntil(
  signal: AbortSignal | undefined,
  registrar: Registrar,
  definition: ServiceDefinition,
  onWarning: (error: Error) => void,
): Promise<void> {
  signal?.throwIfAborted();
  const request = new AbortController();
  const giveUp = (): void => void setTimeout(() => request.abort(signal!.reason), ANSWER_MS).unref();
  signal?.addEventListener('abort', giveUp);
  try {
    await registrar.register(definition, { signal, ofRequest: signal && request.signal });
  } finally {
    signal?.removeEventListener('abort', giveUp);
  }
  const warn = (cause: unknown): void =>
    onWarning(new Error(`Could not remove ${definition.id} after its registration was aborted`, { cause }));
  if (signal?.aborted) await registrar.release(0, AbortSignal.timeout(ANSWER_MS)).catch(warn);
  signal?.throwIfAborted();
}

/** An instance that this process keeps in the catalog. If the servers lose it, it is registered again. */
export class Registration {
  private readonly ending = new AbortController();
  private readonly kept: Promise<void>;
  private definition: ServiceDefinition;
  private released: Promise<void> | undefined;
  private readonly suspension = new Suspension();
  /** The servers may lack these parts, which are sent again after the next renewal. */
  private readonly outdated = new Set<Part>();
  private hasChanged = false;
  private changing: Promise<unknown> = Promise.resolve();

  private constructor(
    private readonly registrar: Registrar,
    definition: ServiceDefinition,
    /** Unique in the datacenter. */
    readonly id: string,
    intervalMs: number,
    private readonly onWarning: (error: Error) => void,
  ) {
    this.definition = definition;
    this.kept = this.keep(intervalMs);
  }

  /** Uses a lease if the server has them, and otherwise its agent. */
  static async create(transport: Transport, options: RegisterOptions): Promise<Registration> {
    const { lease, signal, id = `${options.name}-${randomBytes(4).toString('hex')}`, ...others } = options;
    const { ttlMs = TTL_MS } = lease || {};
    const definition = { id, ...others };
    checkDefinition(definition);
    const start = async (registrar: Registrar): Promise<Registration> => {
      await registerUntil(signal, registrar, definition, transport.settings.onWarning);
      return new Registration(registrar, definition, id, ttlMs / 3, transport.settings.onWarning);
    };
    if (lease !== false)
      try {
        return await start(new Lease(transport, id, ttlMs));
      } catch (error) {
        if (lease || (error as TribuneError).code !== 'UNSUPPORTED') throw error;
      }
    return start(transport.atAgent(id, ttlMs));
  }

  /** What is not given stays as it is. */
  async update(changes: Partial<Omit<ServiceDefinition, 'name' | 'id'>>): Promise<void> {
    const definition = { ...this.definition, ...changes };
    checkDefinition(definition);
    this.definition = definition;
    await this.change('definition', () => this.registrar.update(definition));
  }

  /** Keeps requests away, for example while a database does not answer. */
  async suspend(reason: string): Promise<void> {
    const before = this.suspension.reason;
    this.suspension.set(reason);
    await this.change('suspension', () => this.registrar.suspend(reason)).catch((error: unknown) => {
      // Otherwise each renewal would repeat it.
      if (isRefused(error) && this.suspension.reason === reason) this.suspension.set(before);
      throw error;
    });
  }

  /** Ends `suspend`. */
  async resume(): Promise<void> {
    this.suspension.set(undefined);
    await this.change('suspension', () => this.registrar.suspend(undefined));
  }

  /** Removes the instance. Resolves when no more requests are to be expected. */
  release({ drainMs = 0 }: ReleaseOptions = {}): Promise<void> {
    return (this.released ??= this.end(drainMs));
  }

  /** Removes the instance before these signals end the process. Where others listen to them, they end it. */
  releaseOnSignals(options: ReleaseOptions = {}, signals: readonly NodeJS.Signals[] = ['SIGTERM', 'SIGINT']): void {
    for (const signal of signals)
      process.once(signal, () => {
        const exit = (): unknown => process.listenerCount(signal) === 0 && process.kill(process.pid, signal);
        this.release(options).catch(this.onWarning).finally(exit);
      });
  }

  private async end(drainMs: number): Promise<void> {
    this.ending.abort();
    await this.kept;
    await this.changing;
    await this.registrar.release(drainMs);
  }

  private change(part: Part, send: () => Promise<unknown>): Promise<unknown> {
    this.hasChanged = true;
    return this.inTurn(async () => {
      try {
        await send();
        this.outdated.delete(part);
      } catch (error) {
        if (!isRefused(error)) this.outdated.add(part);
        throw error;
      }
    });
  }

  /** Changes are sent one after the other, so that the last one counts. */
  private inTurn(change: () => Promise<unknown>): Promise<unknown> {
    const changed = this.changing.then(change);
    this.changing = changed.catch(() => undefined);
    return changed;
  }

  /** An instance that another process has taken over is left to it, and is registered again only when that one is gone. */
  private async keep(intervalMs: number): Promise<void> {
    const { signal } = this.ending;
    for (let waitMs = intervalMs, wasTaken = false; ;) {
      await pause(waitMs, signal);
      if (signal.aborted) return;
      try {
        await this.renew(signal);
        [waitMs, wasTaken] = [intervalMs, false];
      } catch (error) {
        if (signal.aborted) return;
        const isTaken = (error as TribuneError).code === 'CONFLICT';
        if (!isTaken || !wasTaken) this.onWarning(error as Error);
        [waitMs, wasTaken] = [isTaken ? intervalMs : RETRY_MS, isTaken];
      }
    }
  }

  private async renew(signal: AbortSignal): Promise<void> {
    const { registrar, suspension, outdated } = this;
    try {
      await registrar.renew(signal);
      const { maintenance } = registrar;
      if (maintenance && suspension.differsFrom(maintenance.reason)) outdated.add('suspension');
    } catch (error) {
      const isMissing = (error as TribuneError).code === 'NOT_FOUND';
      if (isMissing || (registrar.canGoBack && this.hasChanged)) outdated.add('definition');
      if (!isMissing) throw error;
    }
    if (outdated.size > 0) await this.inTurn(() => this.repair());
  }

  /** A maintenance that this process has not asked for is left alone. */
  private async repair(): Promise<void> {
    const { registrar, suspension, outdated } = this;
    if (outdated.has('definition')) {
      await registrar.update(this.definition);
      if (suspension.reason !== undefined) outdated.add('suspension');
    }
    if (outdated.has('suspension'))
      await registrar.suspend(suspension.reason).catch((error: Error) => {
        if (!isRefused(error)) throw error;
        this.onWarning(error);
      });
    outdated.clear();
  }
}
