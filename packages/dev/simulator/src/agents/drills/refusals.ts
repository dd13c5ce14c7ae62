import { deepStrictEqual, doesNotMatch, equal, match } from 'node:assert';
import type { Request } from '../clients';
import type { Cluster } from '../cluster';
import { APPLICATIONS_ADDRESS, NAMESPACE, PORTS, TOKENS } from '../settings';
import type { Drill } from './drill';

const READS = [
  ...['/kv/local?raw', '/kv/?recurse', '/catalog/services?', '/catalog/service/local?', '/health/service/local?'],
  ...['/health/checks/local?', '/agent/services?', '/agent/checks?', '/agent/health/service/name/local?'],
];

/** Each write with the status that a permitted caller gets. */
const WRITES: readonly (readonly [path: string, body: Request['body'], status: number])[] = [
  ['/kv/local', 'local', 200],
  ['/config', { Kind: 'service-defaults', Name: 'local' }, 200],
  ['/agent/service/register', { Name: 'new', Check: { TTL: '1h' } }, 200],
  ['/agent/check/pass/service:new', '', 200],
  ['/agent/service/deregister/new', '', 200],
  ['/agent/service/register', { Name: 'new', Check: { Args: ['true'], Interval: '1s' } }, 500],
];

/** Tokens, blocked paths, the networks of writers and rate limits refuse the same requests at every agent, and no others. */
export const refusals: Drill = {
  cluster: {
    ...{ servers: 1, clientAgents: 1 },
    settings: {
      ui_config: { enabled: true, metrics_proxy: { base_url: `http://${APPLICATIONS_ADDRESS}:${PORTS.application}` } },
      http_config: { block_endpoints: ['/v1/event'], allow_write_http_from: ['10.0.9.0/24'] },
    },
  },
  async run(cluster) {
    const { application, stranger, operator } = TOKENS;
    for (const agent of cluster.agents) {
      const ask = (request: Request) => cluster.clients.http(agent, request);
      for (const [path, body, status] of WRITES)
        for (const token of ['', stranger, application]) {
          const response = await ask({ method: 'PUT', path: `${path}?ns=${NAMESPACE}`, body, token });
          equal(response.status, token === application ? status : 403, `${path} at ${agent.name}: ${response.text}`);
        }
      for (const path of READS.flatMap((read) => ['', '&stale'].map((mode) => `${read}&ns=${NAMESPACE}${mode}`)))
        for (const token of [application, stranger, '', application]) {
          const { status, text } = await ask({ path, token });
          (token === application ? match : doesNotMatch)(
            status === 403 ? '' : text,
            /local/,
            `${path} at ${agent.name}: ${text}`,
          );
        }
      equal((await ask({ path: '/event/list', token: operator })).status, 403);
      equal((await ask({ path: '/internal/ui/metrics-proxy/', token: stranger })).status, 403);
      const outsider = cluster.clientsOn(agent);
      equal((await outsider.http(agent, { method: 'PUT', path: '/kv/a', token: operator })).status, 403);
      equal((await outsider.http(agent, { path: '/kv/a', token: operator })).status, 404);
    }
    await expectBlindAlias(cluster);
    const limit = { Kind: 'control-plane-request-limit', Name: 'clients', Mode: 'enforcing', KV: { ReadRate: 1 } };
    await cluster.json(cluster.servers[0]!, 'PUT /config', limit);
    for (const agent of cluster.agents) {
      await cluster.timeline.sleep(15_000);
      const statuses = new Set<number>();
      for (let count = 0; count < 20; count++)
        statuses.add((await cluster.clients.http(agent, { path: '/kv/local', token: application })).status);
      deepStrictEqual([...statuses], [200, 429]);
    }
  },
};

/** An alias reads with the token that has registered it, not with the agent's. */
async function expectBlindAlias(cluster: Cluster): Promise<void> {
  const [server, agent] = [cluster.servers[0]!, cluster.clientAgents[0]!];
  await cluster.timeline.sleep(4_000);
  await cluster.json(server, 'PUT /catalog/register', { Node: 'far', Address: '10.0.8.1', Service: { Service: 'db' } });
  await cluster.json(server, 'PUT /acl/policy', { Name: 'blind', Rules: 'service "blind" { policy = "write" }' });
  const { SecretID } = await cluster.json<{ SecretID: string }>(server, 'PUT /acl/token', {
    Policies: [{ Name: 'blind' }],
  });
  for (const [Name, token] of Object.entries({ blind: SecretID, seeing: TOKENS.operator })) {
    const body = { Name, Check: { AliasNode: 'far', AliasService: 'db' } };
    await cluster.insist({ method: 'PUT', path: '/agent/service/register', token, body }, agent);
    // Now the agent has these rows for another token.
    await cluster.json(agent, 'GET /health/node/far');
    await cluster.timeline.sleep(3_000);
    match((await cluster.ask(agent, `GET /health/checks/${Name}`)).text, Name === 'blind' ? /"critical"/ : /"passing"/);
  }
}
