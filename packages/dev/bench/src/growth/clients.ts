import { Resolver } from 'node:dns/promises';
import { eventually, TOKENS } from '@tribune/testkit';
import { type Cluster, DNS_TOKEN } from '../agents/cluster';
import { Api } from '../scale/api';

/** The clients of one cluster. All but `server` talk to the client agent. */
export interface Clients {
  /** It has the management token. */
  readonly server: Api;
  /** It has the management token, too. */
  readonly operator: Api;
  /** Its token has the policy {@link APPLICATION_POLICY}. */
  readonly application: Api;
  readonly dns: Resolver;
  /** No token has this policy. */
  readonly unusedPolicyId: string;
  /** Returns a client that keeps no connection. */
  withToken(secret: string): Api;
}

export interface Token {
  readonly AccessorID: string;
  readonly SecretID: string;
}

export interface Created {
  readonly ID: string;
}

export const APPLICATION_POLICY = 'application';
export const UNUSED_POLICY = 'unused';

const HOST = '127.0.0.1';
const RULES = [
  ...['agent', 'key', 'node', 'query', 'session'].map((resource) => `${resource}_prefix "" { policy = "write" }`),
  'service_prefix "" { policy = "write" intentions = "write" }',
].join('\n');

/** Creates the policies and tokens, and waits until the client agent's node can have sessions. */
export async function connect({ servers, clients }: Cluster): Promise<Clients> {
  const agent = clients[0]!;
  const apiOf = (secret: string, keepAlive = true): Api => new Api([HOST], agent.httpPort, secret, keepAlive);
  const server = new Api([HOST], servers[0]!.httpPort, TOKENS.operator);
  const Policies = [{ Name: APPLICATION_POLICY }];
  await server.write('PUT', '/acl/policy', { Name: APPLICATION_POLICY, Rules: RULES });
  await server.write('PUT', '/acl/token', { Policies, SecretID: DNS_TOKEN });
  const application = apiOf((await server.write<Token>('PUT', '/acl/token', { Policies })).SecretID);
  const unused = await server.write<Created>('PUT', '/acl/policy', { Name: UNUSED_POLICY });
  await eventually('a session', () => application.write<Created>('PUT', '/session/create'));
  const dns = new Resolver();
  dns.setServers([`${HOST}:${agent.dnsPort}`]);
  const withToken = (secret: string): Api => apiOf(secret, false);
  return { server, operator: apiOf(TOKENS.operator), application, dns, unusedPolicyId: unused.ID, withToken };
}
