import type { Tenant } from '@tribune/tenancy';
import type { CatalogApi, LocalCalls } from '../api/catalog';
import type { KvApi } from '../api/kv';
import type { LeaseApi } from '../api/lease';
import type { Sender } from '../api/origin';
import type { SessionApi } from '../api/session';
import { connectCatalog, type ApiClientSettings } from './catalog-client';
import { connectKv } from './kv-client';
import { connectLeases } from './lease-client';
import { ServersChannel, type ServersChannelOptions } from './servers-channel';
import { connectSessions } from './session-client';

/** The public API of the servers, for an agent that answers nothing from a copy of the state. */
export interface PublicClient {
  /**
   * For requests with this access token; '' is the anonymous one. `sender`: for whom this agent asks.
   * `tenant` is given for an application: its requests have local names, and the parts that it does not name are those of the token.
   */
  catalogFor(token: () => string, sender?: Sender): CatalogApi;
  catalogFor(
    token: () => string,
    sender: Sender | undefined,
    tenant: Partial<Tenant> | undefined,
  ): LocalCalls<CatalogApi>;
  kvFor(token: () => string, sender?: Sender, tenant?: Partial<Tenant>): LocalCalls<KvApi>;
  leasesFor(token: () => string, sender?: Sender, tenant?: Partial<Tenant>): LocalCalls<LeaseApi>;
  sessionsFor(token: () => string, sender?: Sender, tenant?: Partial<Tenant>): SessionApi;
  close(): void;
}

/** What an agent reads for itself, such as for DNS, counts for the limits of no client. */
const OWN: Sender = { node: '', address: '' };

export function connectPublicApi(options: ServersChannelOptions): PublicClient {
  const channel = new ServersChannel(options);
  const settings = (): ApiClientSettings => ({
    ...{ address: channel.target, security: options.security },
    channel: channel.client().getChannel(),
  });
  const retrying = <T extends object>(connect: () => T): T => latest(connect, (call) => channel.withRetries(call));
  return {
    catalogFor: (token, sender = OWN, tenant?: Partial<Tenant>) =>
      retrying(() => connectCatalog({ ...settings(), token, sender, tenant })),
    kvFor: (token, sender, tenant) => retrying(() => connectKv({ ...settings(), token, sender, tenant })),
    leasesFor: (token, sender, tenant) => retrying(() => connectLeases({ ...settings(), token, sender, tenant })),
    sessionsFor: (token, sender, tenant) => retrying(() => connectSessions({ ...settings(), token, sender, tenant })),
    close: () => channel.close(),
  };
}

/** An object whose methods are those of what `get` returns at the time of the call. Each call passes through `run`. */
export function latest<T extends object>(get: () => T, run = (call: () => unknown): unknown => call()): T {
  return new Proxy({} as T, {
    get(_, name) {
      // Not a promise.
      if (name === 'then') return undefined;
      return (...args: unknown[]) => run(() => (get()[name as keyof T] as (...given: unknown[]) => unknown)(...args));
    },
  });
}
