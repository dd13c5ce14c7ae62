import type { CatalogApi } from '../api/catalog';
import type { KvApi } from '../api/kv';
import type { LeaseApi } from '../api/lease';
import type { Sender } from '../api/origin';
import { connectCatalog, type ApiClientSettings } from './catalog-client';
import { connectKv } from './kv-client';
import { connectLeases } from './lease-client';
import { ServersChannel, type ServersChannelOptions } from './servers-channel';

/** The public API of the servers, for an agent that answers nothing from a copy of the state. */
export interface PublicClient {
  /** For requests with this access token; '' is the anonymous one. `sender`: for whom this agent asks. */
  catalogFor(token: () => string, sender?: Sender): CatalogApi;
  kvFor(token: () => string, sender?: Sender): KvApi;
  leasesFor(token: () => string, sender?: Sender): LeaseApi;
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
  return {
    catalogFor: (token, sender = OWN) => latest(() => connectCatalog({ ...settings(), token, sender })),
    kvFor: (token, sender) => latest(() => connectKv({ ...settings(), token, sender })),
    leasesFor: (token, sender) => latest(() => connectLeases({ ...settings(), token, sender })),
    close: () => channel.close(),
  };
}

/** An object whose methods are those of what `get` returns at the time of the call. */
export function latest<T extends object>(get: () => T): T {
  return new Proxy({} as T, {
    get(_, name) {
      // Not a promise.
      if (name === 'then') return undefined;
      return (...args: unknown[]) => (get()[name as keyof T] as (...given: unknown[]) => unknown)(...args);
    },
  });
}
