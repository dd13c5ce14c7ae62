import { catalogApiDefaults, CatalogApi, type CatalogApiOptions } from '../../src/index';
import { StubMembership } from './stub-membership';

/** The gRPC services of a server, without its HTTP API. */
export async function startPublicApi(options: Partial<CatalogApiOptions>, collaborators) {
  const api = new CatalogApi(
    { ...catalogApiDefaults, http: [], nodeName: '', nodeId: '', ...options },
    { membership: new StubMembership('server'), journal: {}, ...collaborators },
  );
  await api.core.start();
  return { ...api.publicApi, close: () => void api.core.stop() };
}

export type PublicApi = Awaited<ReturnType<typeof startPublicApi>>;
