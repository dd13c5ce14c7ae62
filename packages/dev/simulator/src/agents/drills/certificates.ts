import { deepStrictEqual, match, ok } from 'node:assert';
import type * as X509 from '@tribune/formats/x509';
import { tlsFilesOf } from '@tribune/testkit';
import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { NAMESPACE, secretOf, TOKENS } from '../settings';
import { DAY_MS, filesOf, restartWith, shipped, type Drill } from './drill';

const SMALL_TLS = { servers: 1, clientAgents: 1, hasAcls: false } as const;
const EXPIRY = /^tribune_launcher_certificate_source_expiry_timestamp_seconds\{.*source="(\w+)".*\} (\d+)/gm;

/** Reads a path beside the API. */
const page = async (cluster: Cluster, agent: SimAgent, path: string): Promise<string> =>
  (await cluster.clients.http(agent, { path, token: '', isOutsideApi: true })).text;

/** Returns the times of expiry in the agent's metrics, by the certificates' source. */
async function expiries(cluster: Cluster, agent: SimAgent): Promise<Record<string, number>> {
  const found = [...(await page(cluster, agent, '/metrics')).matchAll(EXPIRY)];
  return Object.fromEntries(found.map(([, source, seconds]) => [source!, Number(seconds) * 1000]));
}

const writesAgain = (cluster: Cluster, agent: SimAgent): Promise<void> =>
  cluster.until(
    `a write at ${agent.name}`,
    async () => (await cluster.ask(agent, 'PUT /kv/a')).status === 200,
    120_000,
  );

/** An agent gets a new certificate when its own has expired during a suspension, and when a rebuilt server refuses it. */
export const certificateRenewal: Drill = {
  cluster: SMALL_TLS,
  async run(cluster) {
    const { timeline, agents, applications } = cluster;
    const [server, agent] = agents as [SimAgent, SimAgent];
    const spanMs = timeline.between(3.5, 6) * DAY_MS;
    await Promise.all([...agents, applications].map(({ machine }) => machine.suspend(spanMs)));
    await restartWith(cluster, server);
    await writesAgain(cluster, agent);
    const { issued: renewedMs = 0 } = await expiries(cluster, agent);
    ok(renewedMs > cluster.wallMs, 'the certificate has expired');
    await timeline.sleep(2_000);
    server.machine.replaceDisk();
    await restartWith(cluster, server);
    await writesAgain(cluster, agent);
    ok((await expiries(cluster, agent)).issued! > renewedMs, 'the certificate is that of the former CA');
  },
};

/** Every certificate has a metric. When a server's expires, both ends of a handshake name it, and a reload of a new one ends that. */
export const certificateExpiry: Drill = {
  cluster: { ...SMALL_TLS, servers: 2 },
  async run(cluster) {
    const { timeline, agents, servers, applications } = cluster;
    const [server, , agent] = agents as [SimAgent, SimAgent, SimAgent];
    const ofServer = await expiries(cluster, server);
    deepStrictEqual(Object.keys(await expiries(cluster, agent)).sort(), ['ca_file', 'issued']);
    ok(ofServer.ca_file && ofServer.cert_file, `a server has metrics of ${Object.keys(ofServer).join()}`);
    for (const { machine } of agents) machine.skewClock(ofServer.cert_file - cluster.wallMs + DAY_MS);
    for (const one of servers) await restartWith(cluster, one, { server_rejoin_age_max: '87600h' });
    await timeline.sleep(15_000);
    for (const one of agents) {
      ok(
        one.hasPrinted(/handshake failed.*CERT_HAS_EXPIRED.*server\.dc1\.consul/),
        `${one.name} logs no expired certificate`,
      );
      match(await page(cluster, one, '/readyz'), /CERT_HAS_EXPIRED.*server\.dc1\.consul/);
    }
    const x509 = applications.require<typeof X509>(require.resolve('@tribune/formats/x509'));
    const renewed = await tlsFilesOf(x509, '/tmp', server.machine.wallMs);
    for (const one of agents) {
      for (const [path, text] of Object.entries(renewed)) filesOf(one).writeFileSync(path, text);
      one.process.signal('SIGHUP');
    }
    await writesAgain(cluster, server);
  },
};

const ALERT = /alert: (\w+)\s+expr: (?:>\s+)?(\w+)\{source(!?)="(\w+)"\} - time\(\) < (\d+) \* (\d+)$/gm;

/** Evaluates the shipped alerts about an agent's certificates at this time. Returns those that fire, each with its source. */
async function alertsAt(cluster: Cluster, agent: SimAgent, wallMs: number): Promise<string[]> {
  const metrics = await page(cluster, agent, '/metrics');
  const firing = [...shipped('monitoring/alerts.yaml').matchAll(ALERT)].flatMap(
    ([, alert, metric, not, named, count, unit]) =>
      [...metrics.matchAll(new RegExp(`^${metric}\\{.*source="(\\w+)".*\\} (\\d+)`, 'gm'))]
        .filter(([, source]) => (source === named) !== (not === '!'))
        .filter(([, , seconds]) => Number(seconds) - wallMs / 1000 < Number(count) * Number(unit))
        .map(([, source]) => `${alert} ${source}`),
  );
  return [...new Set(firing)];
}

/** A shipped alert fires before any certificate of an agent expires, and none fires while they are valid and get renewed. */
export const certificateAlerts: Drill = {
  cluster: SMALL_TLS,
  async run(cluster) {
    const { agents, applications, timeline } = cluster;
    for (const agent of agents)
      for (const [source, expiryMs] of Object.entries(await expiries(cluster, agent))) {
        const [alert, noticeMs] =
          source === 'issued'
            ? ['TribuneCertificateNotRenewed', DAY_MS / 4]
            : ['TribuneCertificateExpires', 7 * DAY_MS];
        ok(
          (await alertsAt(cluster, agent, expiryMs - noticeMs)).includes(`${alert} ${source}`),
          `no alert for ${source} of ${agent.name}`,
        );
      }
    for (let hours = 0; hours < 96; hours += 12) {
      for (const agent of agents) deepStrictEqual(await alertsAt(cluster, agent, cluster.wallMs), []);
      await Promise.all([...agents, applications].map(({ machine }) => machine.suspend(DAY_MS / 2)));
      await timeline.sleep(35_000);
    }
  },
};

/** An agent follows the files of its tokens. */
export const tokenFiles: Drill = {
  cluster: { servers: 1, clientAgents: 1 },
  async run(cluster) {
    const agent = cluster.clientAgents[0]!;
    const { acl } = agent.settings as { acl: object };
    const resolves = async (): Promise<boolean> =>
      (await cluster.clients.resolve(agent, `local.service.${NAMESPACE}.ns.consul`)).addresses.length > 0;
    agent.files = { '/tmp/dns-token': secretOf(99) };
    await restartWith(cluster, agent, { acl: { ...acl, token_files: { dns: '/tmp/dns-token' } } });
    await cluster.timeline.sleep(11_000);
    ok(!(await resolves()), 'the token of the file is not used');
    filesOf(agent).writeFileSync('/tmp/dns-token', `\uFEFF${TOKENS.dns}\r\n`);
    await cluster.until('the new token', resolves, 3_000);
  },
};
