import { equal, match, ok } from 'node:assert';
import { X509Certificate } from 'node:crypto';
import type * as X509 from '@tribune/formats/x509';
import type { Request } from '../clients';
import type { Cluster } from '../cluster';
import { accessorOf, applicationToken } from '../provision';
import { secretOf } from '../settings';
import { restartWith, type Drill } from './drill';

const MINUTE_MS = 60_000;

/** An operator at a client agent, who starts something that the leader must finish. */
class Operator {
  constructor(readonly cluster: Cluster) {}

  send<T>(line: string, body?: Request['body']): Promise<T> {
    return this.cluster.json<T>(this.cluster.clientAgents[0]!, line, body);
  }

  async run(line: string): Promise<void> {
    const { code, printed } = await this.cluster.command(this.cluster.clientAgents[0]!, line);
    equal(code, 0, printed);
  }

  /** Checks that the status and text of a response begin to match between two times from now. */
  async expect(path: string, pattern: RegExp, latestMs: number, earliestMs = 0): Promise<void> {
    const read = async (afterMs: number): Promise<string> => {
      await this.cluster.timeline.sleep(afterMs);
      const { status, text } = await this.cluster.ask(this.cluster.clientAgents[0]!, `GET ${path}`);
      return `${status} ${text.trim()}`;
    };
    if (earliestMs > 0) ok(!pattern.test(await read(earliestMs)), `${path} matches ${pattern} too early`);
    const text = await read(latestMs - earliestMs);
    match(text, pattern, `${path} does not match ${pattern} in time: ${text}`);
  }
}

/** @param name a name that is new to the cluster */
type Task = (operator: Operator, name: string, round: number) => Promise<void>;

async function startCanary(operator: Operator, key: string, flags: string): Promise<void> {
  await operator.send(`PUT /kv/${key}`, 'old');
  await operator.run(`kv propose -first=node=client-1 ${flags} ${key} new`);
}

const expiredCanary: Task = async (operator, key) => {
  await startCanary(operator, key, '-for=1m');
  await operator.expect(`/kv/${key}?raw`, /old$/, MINUTE_MS + 2_000, MINUTE_MS - 1_000);
};

const failedCanary: Task = async (operator, name) => {
  await operator.send('PUT /agent/service/register', { Name: name, Check: { TTL: '20s', Status: 'passing' } });
  await startCanary(operator, name, `-service=${name}`);
  await operator.expect(`/kv/${name}?raw`, /old$/, 23_000, 19_000);
};

const ruledLock: Task = async (operator, key) => {
  const { ID } = await operator.send<{ ID: string }>('PUT /session/create', { Behavior: 'delete' });
  await operator.send(`PUT /kv/${key}?acquire=${ID}`, 'kept');
  await operator.send('PUT /config', { Kind: 'key-rules', Name: key, Keys: [key], NeedsApproval: true });
  await operator.send(`PUT /session/destroy/${ID}`);
  await operator.expect(`/kv/${key}?raw`, /kept$/, 0);
};

/** Only the deletion of an expired token frees its secret. */
const expiredToken: Task = async (operator, _name, round) => {
  const secret = secretOf(500 + round);
  const create = (): Promise<unknown> =>
    operator.send('PUT /acl/token', { ...applicationToken(secret), ExpirationTTL: '1m' });
  await create();
  const path = `/acl/token/${accessorOf(secret)}?ns=${operator.cluster.namespace}`;
  await operator.expect(path, /^40/, MINUTE_MS + 2_000, MINUTE_MS - 1_000);
  await create();
};

const deletedNamespace: Task = async (operator, Name) => {
  const lists = [
    '/kv/?keys&',
    '/acl/policies?',
    '/config/service-defaults?',
    '/catalog/services?',
    '/agent/services?',
    '/session/list?',
  ];
  const writes = {
    ...{ '/kv/former': 'value', '/acl/policy': { Name: 'former' }, '/session/create': { Name: 'former' } },
    ...{ '/config': { Kind: 'service-defaults', Name: 'former' }, '/agent/service/register': { Name: 'former' } },
  };
  await operator.send('PUT /namespace', { Name });
  for (const [path, body] of Object.entries(writes)) await operator.send(`PUT ${path}?ns=${Name}`, body);
  for (const list of lists) await operator.expect(`${list}ns=${Name}`, /former/, 2_000);
  await operator.send(`DELETE /namespace/${Name}`);
  await operator.expect(`/namespace/${Name}`, /^404/, 3_000);
  await operator.send('PUT /namespace', { Name });
  for (const list of lists) await operator.expect(`${list}ns=${Name}`, /^(200|404)(?!.*former)/s, 1_000);
  await operator.expect(`/health/service/local?passing&ns=${operator.cluster.namespace}`, /client-1/, 0);
};

const boundRoute: Task = async (operator, Name) => {
  const isBound = /"Type": ?"Bound",\s*"Status": ?"True"/;
  await operator.send('PUT /config', { Kind: 'tcp-route', Name, Parents: [{ Name }], Services: [{ Name: 'db' }] });
  await operator.expect(`/config/tcp-route/${Name}`, /GatewayNotFound/, 10_000);
  await operator.send('PUT /config', { Kind: 'api-gateway', Name, Listeners: [{ Name, Port: 1, Protocol: 'tcp' }] });
  await operator.expect(`/config/tcp-route/${Name}`, isBound, 2_000);
  await operator.send(`DELETE /config/api-gateway/${Name}`);
  await operator.expect(`/config/bound-api-gateway/${Name}`, /^404/, 2_000);
};

const rotatedRoot: Task = async (operator, name) => {
  const { applications, timeline } = operator.cluster;
  const leaf = (): Promise<{ CertPEM: string }> => operator.send(`GET /agent/connect/ca/leaf/${name}`);
  await leaf();
  const PrivateKey = applications.require<typeof X509>(require.resolve('@tribune/formats/x509')).newPrivateKey();
  await operator.send('PUT /connect/ca/configuration', { Provider: 'consul', Config: { PrivateKey } });
  await timeline.sleep(35_000);
  const chain = (await leaf()).CertPEM.split(/(?=-----BEGIN)/).map((pem) => new X509Certificate(pem));
  const { Roots } = await operator.send<{ Roots: { RootCert: string; Active: boolean }[] }>('GET /connect/ca/roots');
  const signs = (isActive: boolean, signed?: X509Certificate): boolean =>
    Roots.some(
      ({ Active, RootCert }) => Active === isActive && signed?.verify(new X509Certificate(RootCert).publicKey),
    );
  ok(signs(true, chain[0]), 'the new root has not signed the certificate');
  ok(signs(false, chain[1]), 'the old root is gone, or has not signed the new one');
};

/** The servers check only the nodes that `external_checks.node_meta` selects. */
const selectedNode: Task = async (operator, name) => {
  const Check = { Name: 'up', Definition: { HTTP: operator.cluster.checkUrl, Interval: '5s' } };
  for (const probed of ['yes', 'no']) {
    const Node = `${name}-${probed}`;
    await operator.send('PUT /catalog/register', { Node, Address: '10.0.8.1', NodeMeta: { probed }, Check });
    await operator.expect(`/health/node/${Node}`, probed === 'yes' ? /"passing"/ : /"critical"/, 7_000);
  }
};

/** Writes that depend on each other's entries all succeed, however many arrive at once. */
const contendedEntries: Task = async (operator, name) => {
  const sources = Array.from({ length: 8 }, (_, at) => `source-${at}`);
  await Promise.all(
    sources.map((source) =>
      operator.send(`PUT /connect/intentions/exact?source=${source}&destination=${name}`, { Action: 'allow' }),
    ),
  );
  await operator.expect(`/config/service-intentions/${name}`, /(source-\d.*){8}/s, 0);
};

const TASKS = [
  contendedEntries,
  selectedNode,
  expiredCanary,
  failedCanary,
  ruledLock,
  expiredToken,
  deletedNamespace,
  boundRoute,
  rotatedRoot,
];

/** The leader finishes each task neither early nor late, also one that began under another leader. */
export const leaderDuties: Drill = {
  cluster: { clientAgents: 1, settings: { external_checks: { enabled: true, node_meta: { probed: 'yes' } } } },
  async run(cluster) {
    const operator = new Operator(cluster);
    const start = (round: number): Promise<void>[] =>
      TASKS.map((task) => task(operator, `${task.name.toLowerCase()}-${round}`, round));
    // The agent's token was unknown at its start, so it reads namespaces only after its next attempt.
    await cluster.timeline.sleep(4_000);
    const afterTransfer = async (): Promise<void> => {
      await cluster.timeline.sleep(cluster.timeline.between(38_000, 50_000));
      await operator.send('POST /operator/raft/transfer-leader');
      await Promise.all(start(2));
    };
    await Promise.all([...start(1), afterTransfer()]);
    ok(!cluster.servers.some((one) => one.hasPrinted(/audit is postponed/)), 'a calm cluster has postponed its audit');
  },
};

/** A new server votes once it is stable. A dead one is removed, but only if three voters remain. */
export const autopilot: Drill = {
  cluster: { clientAgents: 1, hasAcls: false },
  async run(cluster) {
    const operator = new Operator(cluster);
    const [peers, health] = ['/operator/raft/configuration', '/operator/autopilot/health'];
    await operator.expect(health, /^200 .*"FailureTolerance": ?1/s, 15_000);
    const { name, machine } = await cluster.leader();
    machine.losePower();
    await operator.expect(health, /^429 .*"FailureTolerance": ?0/s, 45_000);
    await operator.expect(peers, new RegExp(name), 0);
    cluster.addServer('successor');
    await operator.expect(peers, /"successor"[^}]*"Voter": ?true/, 20_000, 9_000);
    const isGone = new RegExp(`^200(?!.*${name})`, 's');
    await operator.expect(peers, isGone, 25_000);
    await operator.expect('/catalog/nodes', isGone, 0);
    await operator.expect('/health/service/consul?passing', /successor/, 0);
  },
};

/** In an upgrade with new servers, those take over the votes and the leadership. */
export const newRelease: Drill = {
  cluster: { clientAgents: 1, hasAcls: false },
  async run(cluster) {
    const operator = new Operator(cluster);
    const peers = '/operator/raft/configuration';
    await operator.run('operator autopilot set-config -upgrade-version-tag=release');
    for (const number of [1, 2, 3])
      await restartWith(cluster, cluster.addServer(`successor-${number}`), { node_meta: { release: '2' } });
    await operator.expect(peers, /"successor-\d"[^}]*"Leader": ?true/, 25_000, 8_000);
    await operator.expect(peers, /("server-\d"[^}]*"Voter": ?false.*){3}/s, 15_000);
  },
};

/** A node that gossip does not know, as after a restore, turns critical after a minute, and is removed after ten. */
export const forgottenNode: Drill = {
  cluster: { servers: 1, clientAgents: 1, hasAcls: false },
  async run(cluster) {
    const operator = new Operator(cluster);
    const Check = { CheckID: 'serfHealth', Name: 'Serf Health Status', Status: 'passing' };
    await operator.send('PUT /catalog/register', { Node: 'forgotten', Address: '10.0.8.1', Check });
    await operator.send('PUT /catalog/register', { Node: 'external', Address: '10.0.8.2' });
    await Promise.all([
      operator.expect('/health/node/forgotten', /critical/, 3.1 * MINUTE_MS, MINUTE_MS),
      operator.expect('/catalog/node/forgotten', /null$/, 12.1 * MINUTE_MS, 10 * MINUTE_MS),
    ]);
    await operator.expect('/catalog/nodes', /client-1.*external.*server-1/s, 0);
  },
};

/** With a threshold, an instance whose lease has expired turns critical, and is removed five minutes later. */
export const protectedLease: Drill = {
  cluster: { servers: 1, clientAgents: 1, hasAcls: false },
  async run(cluster) {
    const operator = new Operator(cluster);
    await operator.send('PUT /config', { Kind: 'service-defaults', Name: 'web', ProtectionThreshold: 0.3 });
    await operator.send('PUT /agent/service/register', { Name: 'web' });
    await operator.send('PUT /lease/register', {
      Name: 'web',
      ID: 'leased',
      Address: '10.0.8.1',
      Port: 80,
      TTL: '10s',
    });
    await operator.expect('/health/service/web', /critical/, 12_000, 9_000);
    await operator.expect('/health/service/web', /^200(?!.*leased)/s, 5.1 * MINUTE_MS, 4.9 * MINUTE_MS);
  },
};
