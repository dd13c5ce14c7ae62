import { Config, type ConfigOptions } from './config/config';
import { Election, type ElectionOptions } from './coordination/election';
import { KeyClaim } from './coordination/key-claim';
import { Lock, type LockOptions } from './coordination/lock';
import { PlaceClaim } from './coordination/place-claim';
import { httpTransport } from './http/http-transport';
import { KeyValues } from './kv/key-values';
import { Services } from './services/services';
import type { TribuneOptions } from './settings';
import type { Transport } from './transport/transport';

export interface SemaphoreOptions extends LockOptions {
  /** How many can have a place at the same time. */
  readonly limit: number;
}

/** A client for the agents of Tribune, and for those of Consul 1.22. It opens no connection before the first call. */
export class Tribune {
  readonly services: Services;
  readonly kv: KeyValues;
  private readonly transport: Transport;

  constructor(options: TribuneOptions = {}) {
    this.transport = (options.transport ?? httpTransport)(options);
    this.services = new Services(this.transport);
    this.kv = new KeyValues(this.transport);
  }

  /** Configuration from keys. Rejects if it is not valid now; later, invalid changes are left out. */
  config<T>(options: ConfigOptions<T>): Promise<Config<T>> {
    return Config.load(this.kv, options, this.transport.settings.onWarning);
  }

  /** Resolves when this process holds the lock of the key. */
  lock(key: string, options: LockOptions = {}): Promise<Lock> {
    return Lock.acquire(this.transport, new KeyClaim(key, options.value), options);
  }

  /** Resolves when this process has one of `limit` places. */
  semaphore(prefix: string, options: SemaphoreOptions): Promise<Lock> {
    return Lock.acquire(this.transport, new PlaceClaim(prefix, options.limit, options.value), options);
  }

  /** Takes part in the election of a leader, until it is stopped. */
  elect(key: string, { onElected, ...options }: ElectionOptions): Election {
    const acquire = (signal: AbortSignal): Promise<Lock> => this.lock(key, { ...options, signal });
    return new Election(acquire, onElected, this.transport.settings.onWarning);
  }
}
