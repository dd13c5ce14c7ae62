/** Follows the guide's procedures, which change a federation for good. The commands and settings are read from the guide. */
import { match, strictEqual } from 'node:assert';
import type { Cluster } from '../cluster';
import { WAN_BOUNDS } from '../discovery/model';
import { Operator } from '../drills/guides/operator';
import { sectionOf } from '../drills/guides/steps';
import { accessorOf, createTenants } from '../provision';
import { secretOf, TOKENS } from '../settings';
import { createToken, REPLICATION_RULES, type Federation } from './federation';
import { startEmpty } from './incidents';
import { anchorOf } from './remote-services';

type Procedure = (federation: Federation) => Promise<void>;

const NEW_TOKEN = secretOf(8);
const RETIREMENT_MS = 300_000;

const operatorOf = (cluster: Cluster): Operator => new Operator(cluster, TOKENS.operator);

/** Waits until the status and the body of a response match at the last agent, which is a client agent if there is one. */
async function until(cluster: Cluster, path: string, expected: RegExp, token = TOKENS.operator): Promise<void> {
  const { clients, agents, timeline, datacenter } = cluster;
  for (const endMs = timeline.nowMs + WAN_BOUNDS.recovery; ; await timeline.sleep(1_000)) {
    const { status, text } = await clients.http(agents.at(-1)!, { path, token });
    if (expected.test(`${status} ${text}`)) return;
    if (timeline.nowMs > endMs) throw new Error(`${path} in ${datacenter} is not ${expected}: ${status} ${text}`);
  }
}

async function retire(federation: Federation, retired: Cluster, other: Cluster): Promise<void> {
  const { primary, secondary, peer, gateways } = federation;
  const [step, DATACENTER] = [sectionOf('datacenters', 'Retiring a datacenter'), retired.datacenter];
  if (retired !== secondary) {
    const importer = retired === peer ? primary : peer;
    await operatorOf(importer).follow(step(1), { PEER: DATACENTER });
    const path = `/health/service/${anchorOf(retired)}?peer=${DATACENTER}`;
    await until(importer, path, /^200 \[]/, TOKENS.application);
  }
  await Promise.all(retired.agents.map((agent) => agent.stop()));
  gateways.get(retired)?.machine.losePower();
  if (retired === peer) return;
  for (const { name: NODE } of retired.servers) await operatorOf(other).follow(step(3), { NODE, DATACENTER });
  const endMs = other.timeline.nowMs + RETIREMENT_MS;
  for (const server of other.servers)
    while ((await operatorOf(other).follow(step(4), {}, server)).includes(DATACENTER)) {
      if (other.timeline.nowMs > endMs) throw new Error(`${server.name} still lists ${DATACENTER}`);
      await other.timeline.sleep(5_000);
    }
  await until(other, `/catalog/nodes?dc=${DATACENTER}`, /^500 /);
  await until(other, `/health/service/${anchorOf(other)}`, /^200 .*"Node"/s, TOKENS.application);
}

const promotion: Procedure = async (federation) => {
  const { primary, secondary, gateways, options } = federation;
  if (primary.hasAcls && !options.replicatesTokens) return retire(federation, primary, secondary);
  const third = await federation.addSecondary(primary, { servers: 1, clientAgents: 0, layout: 'combined' });
  await until(third, '/catalog/nodes?dc=dc2', /^200 /);
  await retire(federation, primary, secondary);
  const settings = { ...sectionOf('datacenters', 'Promoting a secondary')(2).settings(), kv_replication: undefined };
  const gateway = gateways.get(secondary);
  await reconfigure(secondary, { ...settings, primary_gateways: undefined });
  await reconfigure(third, { ...settings, primary_gateways: gateway && [gateway.address] });
  await expectReplication(secondary, third);
  for (const cluster of [secondary, third]) await until(cluster, '/config/service-intentions/db', /^200 /);
};

const newPrimary: Procedure = async (federation) => {
  const { primary, secondary } = federation;
  const step = sectionOf('datacenters', 'Losing the primary');
  await startEmpty(primary);
  if (primary.hasAcls) await createTenants(primary);
  await federation.createTokens();
  await federation.admit(secondary);
  await createToken(primary, 'new', REPLICATION_RULES, NEW_TOKEN);
  await expectPause(secondary);
  if (primary.hasAcls) await reconfigure(secondary, step(2).settings({ SECRET: NEW_TOKEN }), secondary.servers);
  await until(secondary, '/catalog/nodes?dc=dc1', /^200 /);
  await new Operator(secondary, NEW_TOKEN).follow(step(3), {}, secondary.clientAgents[0]);
  for (const path of ['/config/service-intentions/db', '/kv/shared/key']) await until(secondary, path, /^404 /);
  await expectReplication(primary, secondary);
};

async function expectPause(secondary: Cluster): Promise<void> {
  await until(secondary, '/internal/replication', /"Paused": ?true.*"Paused": ?true/s);
  await secondary.until('the log', () => secondary.servers.some((one) => one.hasPrinted(/replication is paused/)));
  const metrics = secondary.servers.map((one) =>
    secondary.clients.http(one, { path: '/metrics', isOutsideApi: true, token: TOKENS.operator }),
  );
  match(
    (await Promise.all(metrics)).map(({ text }) => text).join(),
    /^tribune_replication_paused{.*source="dc1".* 1$/m,
  );
  await until(secondary, '/kv/shared/key', /^200 /);
  // Anybody could have bootstrapped the empty cluster.
  const { code } = secondary.hasAcls
    ? await secondary.command(secondary.servers[0]!, 'operator replication resume dc1', NEW_TOKEN)
    : { code: 1 };
  strictEqual(code, 1, 'a token of the other cluster has resumed replication');
}

/** New entries, tokens and revocations arrive, and both datacenters issue certificates under one root. */
async function expectReplication(primary: Cluster, secondary: Cluster): Promise<void> {
  const [server, secret] = [primary.servers[0]!, secretOf(9)];
  await primary.json(server, 'PUT /config', { Kind: 'service-defaults', Name: 'later' });
  await createToken(primary, 'later', 'service "later" { policy = "write" }', secret);
  await until(secondary, '/config/service-defaults/later', /^200 /, secret);
  const { ActiveRootID } = await primary.json<{ ActiveRootID: string }>(server, 'GET /connect/ca/roots');
  await until(secondary, '/connect/ca/roots', new RegExp(`"ActiveRootID": ?"${ActiveRootID}"`));
  for (const cluster of [primary, secondary]) await until(cluster, '/agent/connect/ca/leaf/later', /^200 /, secret);
  if (!primary.hasAcls) return;
  await primary.json(server, `DELETE /acl/token/${accessorOf(secret)}`);
  await until(secondary, '/config/service-defaults/later', /^403 /, secret);
}

async function reconfigure(
  cluster: Cluster,
  settings: Record<string, unknown>,
  agents = cluster.agents,
): Promise<void> {
  type Settings = { readonly acl?: { readonly tokens?: object } };
  for (const agent of agents) {
    const [{ acl: before }, { acl: given }] = [agent.settings as Settings, settings as Settings];
    const acl = given && { tokens: { ...before?.tokens, ...given.tokens } };
    await Object.assign(operatorOf(cluster), { agents: [agent] }).restartAll({ ...settings, acl });
  }
}

export const PROCEDURES: Readonly<Record<string, Procedure>> = {
  promotion,
  'new-primary': newPrimary,
  'retired-secondary': (federation) => retire(federation, federation.secondary, federation.primary),
  'retired-peer': (federation) => retire(federation, federation.peer, federation.primary),
};
