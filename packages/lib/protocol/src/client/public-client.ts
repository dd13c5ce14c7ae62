import type { Tenant } from '@tribune/tenancy';
import type { CatalogApi, LocalCalls } from '../api/catalog';
import type { KvApi } from '../api/kv';
import type { LeaseApi } from '../api/lease';
import type { Sender } from '../api/origin';
import type { SessionApi } from '../api/session';
import { ForwardedCalls } from '../link/forwarded-calls';
import { linkOf, type LinkSource } from '../link/server-link';
import { connectCatalog } from './catalog-client';
import { connectKv } from './kv-client';
import { connectLeases } from './lease-client';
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

export function connectPublicApi(options: LinkSource): PublicClient {
  const calls = new ForwardedCalls(...linkOf(options));
  return {
    catalogFor: (token, sender = OWN, tenant?: Partial<Tenant>) =>
      calls.apiOf((settings) => connectCatalog({ ...settings, token, sender, tenant })),
    kvFor: (token, sender, tenant) => calls.apiOf((settings) => connectKv({ ...settings, token, sender, tenant })),
    leasesFor: (token, sender, tenant) =>
      calls.apiOf((settings) => connectLeases({ ...settings, token, sender, tenant })),
    sessionsFor: (token, sender, tenant) =>
      calls.apiOf((settings) => connectSessions({ ...settings, token, sender, tenant })),
    close: () => calls.close(),
  };
}
