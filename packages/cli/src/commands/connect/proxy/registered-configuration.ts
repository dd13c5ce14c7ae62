import type { HttpClient } from '@tribune/agent-client/http-client';
import { tenancyNamed, type Tenancy } from '@tribune/agent-client/tenancy';
import { longPoll } from '@tribune/agent-client/time-limits';
import { settingIn, type AnswerOf, type HttpApi } from '@tribune/http-api';
import { addressOf } from '@tribune/http-api/address';
import type { JsonObject } from '../../../json/exact-json';
import { repeated, type RepeatOptions } from '../../../http/repeated';
import {
  inboundDefaults,
  UPSTREAM_CONNECT_MS,
  type Inbound,
  type ProxyConfiguration,
  type Upstream,
} from '../../../proxy/configuration';

type AgentService = AnswerOf<HttpApi['GET /v1/agent/service/{id}']>;
export type RegisteredProxy = Pick<AgentService, 'Kind' | 'Address' | 'Port' | 'Proxy'> & Tenancy;
type RegisteredUpstream = NonNullable<NonNullable<AgentService['Proxy']>['Upstreams']>[number];

interface FollowedProxy extends RepeatOptions {
  readonly client: Pick<HttpClient, 'request'>;
  /** What cannot be used. */
  onProblem(problem: string): void;
  /** Where the agent listens on this machine. */
  readonly loopback: string;
}

/** The configuration of a registered proxy, and each later one. */
export async function* registeredConfigurations(
  id: string,
  options: FollowedProxy,
): AsyncGenerator<ProxyConfiguration> {
  const { client, signal, loopback, onProblem } = options;
  const { wait, silenceMsMax } = longPoll();
  let hash: string | undefined;
  const read = async (): Promise<RegisteredProxy> => {
    const since = hash;
    hash = undefined;
    const address = addressOf('GET /v1/agent/service/{id}', { id, hash: since, wait });
    const { headers, body } = await client.request({ ...address, signal, silenceMsMax });
    hash = headers['x-consul-contenthash'] as string | undefined;
    return JSON.parse(body.toString()) as RegisteredProxy;
  };
  for await (const registered of repeated(read, options)) {
    if (registered.Kind === 'connect-proxy') yield configurationOf(registered, loopback, onProblem);
    else onProblem('service is not a valid connect proxy');
  }
}

export function configurationOf(
  { Address, Port, Proxy, Namespace }: RegisteredProxy,
  loopback: string,
  onProblem: (problem: string) => void,
): ProxyConfiguration {
  const { DestinationServiceName, Config, Upstreams, ...local } = Proxy!;
  const inbound: Inbound = {
    listen: { host: Address, port: Port },
    application: local.LocalServiceSocketPath
      ? { path: local.LocalServiceSocketPath }
      : { host: local.LocalServiceAddress || loopback, port: local.LocalServicePort ?? 0 },
    connectMs: number(Config, 'local_connect_timeout_ms') || inboundDefaults.connectMs,
    handshakeMs: number(Config, 'handshake_timeout_ms') || inboundDefaults.handshakeMs,
    connectionsMax: number(Config, 'max_inbound_connections'),
  };
  return {
    service: DestinationServiceName!,
    inbound: Port === 0 ? undefined : inbound,
    upstreams: (Upstreams ?? []).flatMap((one) => {
      const problem = problemOf(one);
      if (problem === undefined) return [upstream(one, loopback, Namespace !== undefined)];
      onProblem(`upstream ${one.DestinationName}: ${problem}`);
      return [];
    }),
  };
}

function problemOf(upstream: RegisteredUpstream): string | undefined {
  if (upstream.LocalBindSocketPath) return 'local_bind_socket_path is not supported with this proxy implementation';
  if (upstream.DestinationPeer) return 'destination_peer is not supported with this proxy implementation';
  return upstream.LocalBindPort ? undefined : 'it has no local_bind_port';
}

/** A cluster without namespaces keeps `destination_namespace` in a registration, but refuses it in a request. */
const upstream = (given: RegisteredUpstream, loopback: string, hasTenants: boolean): Upstream => ({
  listen: { host: given.LocalBindAddress || loopback, port: given.LocalBindPort! },
  name: given.DestinationName,
  isQuery: given.DestinationType === 'prepared_query',
  datacenter: given.Datacenter ?? '',
  ...(hasTenants && { tenancy: tenancyNamed(given.DestinationNamespace, given.DestinationPartition) }),
  connectMs: number(given.Config, 'connect_timeout_ms') || UPSTREAM_CONNECT_MS,
});

/** 0 where there is no usable one. */
function number(settings: JsonObject | null | undefined, name: string): number {
  const value = settingIn(settings, name);
  return typeof value === 'number' && value > 0 ? value : 0;
}
