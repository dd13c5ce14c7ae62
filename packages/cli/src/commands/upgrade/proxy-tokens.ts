import { AccessError, may, TokenResolver, toRead, toWrite, type Grant, type Requirement } from '@tribune/acl';
import { ACL_KINDS, type ServiceInstance } from '@tribune/model';
import type { ReadTables, View } from '@tribune/state-store';
import { DEFAULT_NAME, displayName, qualify, qualifyLike, tenant, tenantOf, type StoredName } from '@tribune/tenancy';
import type { Running } from './running';

/** A service as an upstream or a gateway's entry names it. */
interface Target {
  readonly Name?: string;
  readonly Namespace?: string;
}

interface Proxy {
  readonly DestinationServiceName?: string;
  readonly Upstreams?: readonly Readonly<Record<string, string | undefined>>[] | null;
}

interface Gateway {
  readonly Services?: readonly Target[] | null;
  readonly Listeners?: readonly Gateway[] | null;
}

/**
 * Lists the tokens that may run a proxy or gateway, but may not read all that it is configured with. The state does not say which
 * token a proxy uses, so one that only registers the service is listed, too.
 */
export function narrowProxyTokens(view: View, running: Running): readonly string[] {
  const grants = grantsIn(view, running);
  return [...needsIn(view.tables)].flatMap(([identity, needs]) =>
    grants
      .filter(({ authorizer }) => may(authorizer, toWrite.service(identity)))
      .flatMap(({ accessor, authorizer }) => {
        const lacking = [...needs].filter(([, need]) => !may(authorizer, need)).map(([text]) => text);
        if (lacking.length === 0) return [];
        return `With the token ${accessor}, the proxy of ${displayName(identity)} will lose routes and settings. It lacks ${lacking.join(', ')}.`;
      }),
  );
}

/** Returns one token for each set of permissions. */
function grantsIn(view: View, { datacenter, defaultPolicy }: Running): readonly Grant[] {
  if (!defaultPolicy) return [];
  const resolver = new TokenResolver(view, { datacenter, defaultPolicy, enableKeyListPolicy: false }, Date.now);
  const grants = new Map<string, Grant>();
  for (const { value } of view.tables.entries.ofKind(ACL_KINDS.token)) {
    try {
      const grant = resolver.resolve((JSON.parse(value) as { readonly SecretID: string }).SecretID);
      grants.set(grant.authorizer.id, grant);
    } catch (error) {
      // The token has expired.
      if (!(error instanceof AccessError)) throw error;
    }
  }
  return [...grants.values()];
}

/** Returns the permissions that the proxies of each service need, by their descriptions. */
function needsIn(tables: ReadTables): ReadonlyMap<StoredName, ReadonlyMap<string, Requirement>> {
  const all = new Map<StoredName, Map<string, Requirement>>();
  for (const instance of tables.services.rows()) {
    const { kind, service, proxy } = instance;
    if (kind === '') continue;
    const destination = (proxy as Proxy | null)?.DestinationServiceName;
    const identity = destination ? qualifyLike(service, destination) : service;
    const needs = all.get(identity) ?? new Map<string, Requirement>();
    const own = tenantOf(service);
    if (kind === 'api-gateway' && own.namespace === DEFAULT_NAME) needs.set('mesh:read', toRead.mesh(service));
    for (const { Name = '', Namespace } of targetsOf(instance, tables)) {
      const name = qualify(tenant(own.partition, Namespace || own.namespace), Name);
      if (Name !== '*') needs.set(`service:read on ${displayName(name)}`, toRead.service(name));
    }
    all.set(identity, needs);
  }
  return all;
}

function targetsOf({ kind, service, proxy }: ServiceInstance, { entries }: ReadTables): readonly Target[] {
  if (kind === 'connect-proxy')
    return ((proxy as Proxy | null)?.Upstreams ?? [])
      .filter((one) => !one['DestinationPeer'] && one['DestinationType'] !== 'prepared_query')
      .map((one) => ({ Name: one['DestinationName'], Namespace: one['DestinationNamespace'] }));
  const gateway = JSON.parse(entries.get(kind, service)?.value ?? '{}') as Gateway;
  return [gateway, ...(gateway.Listeners ?? [])].flatMap(({ Services }) => Services ?? []);
}
