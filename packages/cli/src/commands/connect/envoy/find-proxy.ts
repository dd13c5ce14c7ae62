import type { HttpClient } from '@tribune/agent-client/http-client';
import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { CommandError, withContext } from '../../../errors/command-error';

type AgentService = AnswerOf<HttpApi['GET /v1/agent/service/{id}']>;
/** Registered with this agent, or with another node. */
export type ProxyService = Pick<AgentService, 'Kind' | 'ID' | 'Service' | 'Proxy'> &
  Partial<Pick<AgentService, 'Datacenter' | 'Address' | 'Port'>>;

export async function findSidecar(client: HttpClient, service: string): Promise<AgentService> {
  const all = await withContext(`Failed looking up sidecar proxy info for ${service}`, () => servicesOf(client));
  const isOwn = ({ Kind, Proxy }: AgentService): boolean =>
    Kind === 'connect-proxy' && Proxy?.DestinationServiceID?.toLowerCase() === service.toLowerCase();
  const found = all.filter(isOwn);
  if (found.length === 0) throw new CommandError(`No sidecar proxy registered for ${service}`);
  if (found.length > 1)
    throw new CommandError(
      `More than one sidecar proxy registered for ${service}.\n    Start proxy with -proxy-id and one of the following IDs: ${found.map(({ ID }) => ID).join(', ')}`,
    );
  return found[0]!;
}

export async function findGateway(client: HttpClient, kind: string): Promise<AgentService> {
  const all = await withContext(`Failed looking up ${kind} instances`, () => servicesOf(client));
  const found = all.filter(({ Kind }) => Kind === kind);
  if (found.length === 0) throw new CommandError(`No ${kind} services registered with this agent`);
  if (found.length > 1)
    throw new CommandError(`More than one ${kind} is registered with the agent: name one with -proxy-id`);
  return found[0]!;
}

/** A proxy that is registered with this agent, or with another node. */
export async function readProxy(client: HttpClient, id: string, node: string): Promise<ProxyService> {
  const found =
    node === ''
      ? await withContext('failed fetch proxy config from local agent', () =>
          client.ask('GET /v1/agent/service/{id}', { id }),
        )
      : await readFromCatalog(client, id, node);
  if (!found.Proxy || !found.Kind) throw new CommandError('service is not a Connect proxy or gateway');
  return found;
}

async function readFromCatalog(client: HttpClient, id: string, node: string): Promise<ProxyService> {
  const answer = await withContext(`failed to fetch proxy config from catalog for node ${JSON.stringify(node)}`, () =>
    client.ask('GET /v1/catalog/node-services/{node}', {
      node,
      filter: `ID == ${JSON.stringify(id)}`,
      'merge-central-config': true,
    }),
  );
  const [found] = answer?.Services ?? [];
  if (!found) throw new CommandError(`Proxy service with ID ${JSON.stringify(id)} not found`);
  return { ...found, Datacenter: answer?.Node?.Datacenter };
}

const servicesOf = async (client: HttpClient): Promise<readonly AgentService[]> =>
  Object.values(await client.ask('GET /v1/agent/services'));
