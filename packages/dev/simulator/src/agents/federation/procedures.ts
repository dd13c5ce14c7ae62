/** Follows the guide's procedures, which change a federation for good. The commands and settings are read from the guide. */
import { match, strictEqual } from 'node:assert';
import type * as Files from 'node:fs';
import { messageOf } from '@tribune/platform';
import type { Cluster } from '../cluster';
import { WAN_BOUNDS } from '../discovery/model';
import { expectNoAnonymousAccess } from '../drills/guides/anonymous';
import type { Application } from '../drills/guides/application';
import { bootstrap, createWebPolicy, startApplication } from '../drills/guides/checklist';
import { secretIn, type Operator } from '../drills/guides/operator';
import { sectionOf, type Step } from '../drills/guides/steps';
import { withFederationOf, type FederationOptions } from './federation';
import { startEmpty } from './incidents';
import { ManualFederation } from './manual-federation';

interface Procedure {
  /** The application runs in this datacenter. */
  readonly home: 'primary' | 'secondary';
  /** Returns the datacenters of the federation that remain. */
  run(federation: ManualFederation, application: Application): Promise<readonly Cluster[]>;
}

const RETIREMENT_MS = 300_000;
const COPIES = ['/config/service-intentions/db', '/kv/shared/key'];

/** Waits until the status and the body of a response match at the last agent, which is a client agent if there is one. */
async function until(cluster: Cluster, path: string, expected: RegExp, token = cluster.operatorToken): Promise<void> {
  const { clients, agents, timeline, datacenter } = cluster;
  for (const endMs = timeline.nowMs + WAN_BOUNDS.recovery; ; await timeline.sleep(1_000)) {
    const { status, text } = await clients.http(agents.at(-1)!, { path, token });
    if (expected.test(`${status} ${text}`)) return;
    if (timeline.nowMs > endMs) throw new Error(`${path} in ${datacenter} is not ${expected}: ${status} ${text}`);
  }
}

async function retire(federation: ManualFederation, retired: Cluster, other: Cluster): Promise<void> {
  const { primary, secondary, peer, gateways } = federation;
  const [step, DATACENTER] = [sectionOf('datacenters', 'Retiring a datacenter'), retired.datacenter];
  if (retired !== secondary) {
    const importer = retired === peer ? primary : peer;
    const path = `/health/service/exported?peer=${DATACENTER}`;
    await retired.json(retired.servers[0]!, 'PUT /agent/service/register', { Name: 'exported' });
    await federation.operatorOf(retired).type(`services export -name=exported -consumer-peers=${importer.datacenter}`);
    await until(importer, path, /^200 .*"Node"/s);
    await federation.operatorOf(importer).follow(step(1), { PEER: DATACENTER });
    await until(importer, path, /^200 \[]/);
  }
  // A datacenter whose first join has failed is unknown until it retries.
  for (const server of retired === peer ? [] : other.servers)
    await other.until(`${DATACENTER} at ${server.name}`, async () => {
      const { text } = await other.ask(server, 'GET /agent/members?wan=1');
      return retired.servers.every(({ name }) => text.includes(`"${name}.${DATACENTER}"`));
    });
  await Promise.all(retired.agents.map((agent) => agent.stop()));
  gateways.get(retired)?.machine.losePower();
  if (retired === peer) return;
  for (const { name: NODE } of retired.servers)
    await federation.operatorOf(other).follow(step(3), { NODE, DATACENTER });
  const endMs = other.timeline.nowMs + RETIREMENT_MS;
  for (const server of other.servers)
    while ((await federation.operatorOf(other).follow(step(4), {}, server)).includes(DATACENTER)) {
      if (other.timeline.nowMs > endMs) throw new Error(`${server.name} still lists ${DATACENTER}`);
      await other.timeline.sleep(5_000);
    }
  await until(other, `/catalog/nodes?dc=${DATACENTER}`, /^500 /);
}

async function promote(federation: ManualFederation): Promise<readonly Cluster[]> {
  const { primary, secondary, gateways, options } = federation;
  // Without token replication, the promoted datacenter lacks the tokens of other secondaries.
  const hasThird = !primary.hasAcls || options.replicatesTokens;
  const others = hasThird
    ? [await federation.addSecondary(primary, { servers: 1, clientAgents: 0, layout: 'combined' })]
    : [];
  for (const other of others) await until(other, '/catalog/nodes?dc=dc2', /^200 /);
  await retire(federation, primary, secondary);
  const settings = { ...sectionOf('datacenters', 'Promoting a secondary')(2).settings(), kv_replication: undefined };
  const [operator, gateway] = [federation.operatorOf(secondary), gateways.get(secondary)];
  await operator.restartAll({ ...settings, primary_gateways: undefined });
  for (const other of others) {
    await federation.operatorOf(other).restartAll({ ...settings, primary_gateways: gateway && [gateway.address] });
    await expectReplication(operator, other);
  }
  for (const cluster of [secondary, ...others]) await until(cluster, '/config/service-intentions/db', /^200 /);
  return [secondary, ...others];
}

async function startOver(federation: ManualFederation, application: Application): Promise<readonly Cluster[]> {
  const { primary, secondary, options } = federation;
  const [there, here] = [federation.operatorOf(primary), federation.operatorOf(secondary)];
  const step = sectionOf('datacenters', 'Losing the primary');
  const hasAllTokens = primary.hasAcls && options.replicatesTokens;
  const local = hasAllTokens ? await here.type('acl token create -local -policy-name mesh-gateway') : undefined;
  const outside = primary.hasAcls ? await startInDefaultNamespace(here, there) : application;
  await startEmpty(primary);
  await bootstrap(there);
  if (hasAllTokens) match(await here.type(step(1).commands()[0]!), new RegExp(federation.replicationToken));
  if (primary.hasAcls) await exportKeys(here, step(1));
  await createAgain(there, step(3));
  await expectPause(secondary, there.token);
  await until(secondary, '/status/leader?dc=dc1', /^200 /, '');
  here.token = federation.replicationToken;
  await application.interrupt(async () => {
    await outside.interrupt(async () => {
      await here.follow(step(4), {}, secondary.clientAgents[0]);
      here.token = there.token;
      for (const path of COPIES) await until(secondary, path, /^404 /);
    });
    if (primary.hasAcls) await refillNamespace(here, step(6), application);
  });
  if (local) {
    await here.follow(step(5), { ACCESSOR: /^AccessorID: +(\S+)/m.exec(local)![1]!, POLICY: 'mesh-gateway' });
    await until(secondary, '/catalog/nodes', /"Node"/, secretIn(local));
  }
  await expectReplication(there, secondary);
  if (outside !== application) await outside.finish();
  return [primary, secondary];
}

/** Such an application needs no step of its own. */
async function startInDefaultNamespace(operator: Operator, issuer: Operator): Promise<Application> {
  await createWebPolicy(issuer, 'default');
  return startApplication(operator, issuer, 'default');
}

async function exportKeys(operator: Operator, step: Step): Promise<void> {
  const { namespace: NAMESPACE, applications } = operator.cluster;
  await operator.type(`kv put -namespace=${NAMESPACE} color blue`);
  const [line, file] = step.commands({ NAMESPACE })[1]!.split(' > ') as [string, string];
  applications.require<typeof Files>('node:fs').writeFileSync(file, await operator.type(line));
}

async function refillNamespace(operator: Operator, step: Step, application: Application): Promise<void> {
  const { cluster } = operator;
  await until(cluster, '/acl/token/self', /^200 /, application.token);
  await operator.follow(step, { NAMESPACE: cluster.namespace });
  await until(cluster, `/kv/color?raw&ns=${cluster.namespace}`, /^200 blue/);
  await application.register();
}

async function createAgain(operator: Operator, step: Step): Promise<void> {
  for (const { path, body } of operator.objects.splice(0)) await operator.create(path, body);
  for (const { flags, secret } of operator.tokens)
    await operator.type(`${step.commands({ SECRET: secret })[0]} ${flags}`);
}

async function expectPause(secondary: Cluster, newToken: string): Promise<void> {
  await until(secondary, '/internal/replication', /"Paused": ?true.*"Paused": ?true/s);
  await secondary.until('the log', () => secondary.servers.some((one) => one.hasPrinted(/replication is paused/)));
  const metrics = secondary.servers.map((one) =>
    secondary.clients.http(one, { path: '/metrics', isOutsideApi: true, token: secondary.operatorToken }),
  );
  match(
    (await Promise.all(metrics)).map(({ text }) => text).join(),
    /^tribune_replication_paused{.*source="dc1".* 1$/m,
  );
  await until(secondary, '/kv/shared/key', /^200 /);
  // Anybody could have bootstrapped the empty cluster.
  const { code } = secondary.hasAcls
    ? await secondary.command(secondary.servers[0]!, 'operator replication resume dc1', newToken)
    : { code: 1 };
  strictEqual(code, 1, 'a token of the other cluster has resumed replication');
}

/** New entries, tokens and revocations arrive, and both datacenters issue certificates under one root. */
async function expectReplication(operator: Operator, secondary: Cluster): Promise<void> {
  const [primary, server] = [operator.cluster, operator.agents[0]!];
  await primary.json(server, 'PUT /config', { Kind: 'service-defaults', Name: 'later' });
  const secret = await operator.issueWith('later', 'service "later" { policy = "write" }');
  await until(secondary, '/config/service-defaults/later', /^200 /, secret);
  const { ActiveRootID } = await primary.json<{ ActiveRootID: string }>(server, 'GET /connect/ca/roots');
  await until(secondary, '/connect/ca/roots', new RegExp(`"ActiveRootID": ?"${ActiveRootID}"`));
  for (const cluster of [primary, secondary]) await until(cluster, '/agent/connect/ca/leaf/later', /^200 /, secret);
  if (!primary.hasAcls) return;
  const { text } = await primary.insist({ path: '/acl/token/self', token: secret }, server);
  await primary.json(server, `DELETE /acl/token/${(JSON.parse(text) as { AccessorID: string }).AccessorID}`);
  await until(secondary, '/config/service-defaults/later', /^403 /, secret);
}

/** Gives the secondary something to copy. */
async function share({ primary, secondary }: ManualFederation): Promise<void> {
  const intention = { Kind: 'service-intentions', Name: 'db', Sources: [{ Name: 'web', Action: 'allow' }] };
  await primary.json(primary.servers[0]!, 'PUT /config', intention);
  await primary.json(primary.servers[0]!, 'PUT /kv/shared/key', 'value');
  for (const path of COPIES) await until(secondary, path, /^200 /);
}

export const PROCEDURES: Readonly<Record<string, Procedure>> = {
  promotion: { home: 'secondary', run: promote },
  'new-primary': { home: 'secondary', run: startOver },
  'retired-secondary': {
    home: 'primary',
    run: (all) => retire(all, all.secondary, all.primary).then(() => [all.primary]),
  },
  'retired-peer': { home: 'primary', run: (all) => retire(all, all.peer, all.primary).then(() => [all.primary]) },
};

/** Sets a federation up by the manual, and follows a procedure while an application runs. */
export function followProcedure(name: string, options: FederationOptions): Promise<void> {
  const { home, run } = PROCEDURES[name]!;
  return withFederationOf(ManualFederation, options, async (federation) => {
    const { primary, timeline } = federation;
    await share(federation);
    const application = await startApplication(federation.operatorOf(federation[home]), federation.operatorOf(primary));
    timeline.log('fault', `${name} begins`);
    for (const cluster of await run(federation, application))
      if (cluster.hasAcls) await expectNoAnonymousAccess(federation.operatorOf(cluster));
    await application.finish();
  }).catch((error: unknown) => {
    throw new Error(`${name}: ${messageOf(error)}`, { cause: error });
  });
}
