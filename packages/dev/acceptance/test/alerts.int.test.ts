// Real Prometheus runs the shipped files, in which only the servers' addresses are replaced.
import { copyFileSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as x509 from '@tribune/formats/x509';
import {
  AgentProcess,
  AS_OPERATOR,
  eventually,
  freePort,
  HttpClient,
  onLinux,
  ProcessCluster,
  ROOT,
  tlsFilesOf,
  tlsPathsIn,
  tlsSettingsOf,
  UNVARIED,
} from '@tribune/testkit';
import { debianProgram, describeClient, run, RunningClient } from '../src/client-program';
import { DiskShim } from '../src/faults/disk-shim';

const TOKEN = '11111111-2222-3333-4444-555555555555';
const MINUTE_MS = 60_000;

describeClient('the shipped alerts in Prometheus (Debian)', ['prometheus', 'apt-get'], () => {
  const folder = mkdtempSync(join(tmpdir(), 'tribune-alerts-'));
  let environment, cluster, disks, prometheus, api;

  const targetOf = (server) => `127.0.0.1:${server.ports.https}`;
  const filesOf = ({ name }) => tlsPathsIn(join(folder, name));
  const query = async (text) => (await api.json(`/api/v1/query?query=${encodeURIComponent(text)}`)).data.result;
  const urgent = async () =>
    (await query('ALERTS{alertstate="firing", severity="critical"}')).map(({ metric }) => metric);

  function useOwnCertificate(server) {
    for (const [key, path] of Object.entries(tlsPathsIn(cluster.directory))) copyFileSync(path, filesOf(server)[key]);
  }

  async function useForeignCertificate(server) {
    const files = await tlsFilesOf(x509, join(folder, server.name), Date.now());
    const { cert_file, key_file } = filesOf(server);
    for (const path of [cert_file, key_file]) writeFileSync(path, files[path]);
  }

  /** Resolves when these alerts fire, and fails if that takes more than a minute, or if another urgent one fires. */
  async function expectAlerts(...expected) {
    const wanted = expected.map((labels) => expect.objectContaining(labels));
    const firing = await eventually(
      'the alerts',
      async () => {
        const alerts = await urgent();
        expect(alerts).toEqual(expect.arrayContaining(wanted));
        return alerts;
      },
      { timeoutMs: MINUTE_MS, pauseMs: 1_000 },
    );
    expect(new Set(firing.map(({ alertname }) => alertname))).toEqual(new Set([expected[0].alertname]));
  }

  const calm = () =>
    eventually(
      'Prometheus sees a healthy cluster',
      async () => {
        const healthy = await query(
          'sum(up) == 3 and on () tribune_raft_core_healthy == 1 unless on () ALERTS{severity="critical"}',
        );
        return healthy.length === 1;
      },
      { pauseMs: 1_000 },
    );

  async function startCluster() {
    cluster = await ProcessCluster.create({
      ...{ ...UNVARIED, clientAgents: 0 },
      // While the disks hang, a leader that a busy machine has cost its role has no successor, which is another alert.
      settings: { performance: { raft_multiplier: 5 } },
      portsOf: async () => ({ ...(await AgentProcess.choosePorts()), https: await freePort(), grpc_tls: -1 }),
      settingsOf: ({ name }) => tlsSettingsOf(true, join(folder, name), { hasPublicTls: true }),
    });
    disks = new DiskShim();
    for (const server of cluster.servers) {
      mkdirSync(join(folder, server.name));
      useOwnCertificate(server);
      disks.under(server);
    }
    await cluster.start();
    const { http } = await cluster.leader();
    await http.put('/v1/acl/policy', { Name: 'metrics', Rules: 'agent_prefix "" { policy = "read" }' }, AS_OPERATOR);
    await http.put('/v1/acl/token', { SecretID: TOKEN, Policies: [{ Name: 'metrics' }] }, AS_OPERATOR);
  }

  async function startPrometheus() {
    const targets = `targets: ${JSON.stringify(cluster.servers.map(targetOf))}`;
    const path = join(folder, 'scrape.yaml');
    // These servers have ports of their own, so they are only listed.
    const listed = readFileSync(path, 'utf8').replace(/ +http_sd_configs:\n.*\n.*\n/, '');
    writeFileSync(path, listed.replace(/targets: .*/, targets));
    const port = await freePort();
    const flags = ['--config.file=scrape.yaml', '--storage.tsdb.path=data', `--web.listen-address=127.0.0.1:${port}`];
    prometheus = new RunningClient('prometheus', flags, { cwd: folder, environment });
    api = new HttpClient(port);
  }

  onLinux('slow disks need LD_PRELOAD').describe('with three servers', () => {
    beforeAll(async () => {
      environment = await debianProgram('prometheus');
      await startCluster();
      cpSync(join(ROOT, 'deploy/monitoring'), folder, { recursive: true });
      copyFileSync(tlsPathsIn(cluster.directory).ca_file, join(folder, 'ca.pem'));
      writeFileSync(join(folder, 'tribune.token'), TOKEN);
      await startPrometheus();
    });
    afterAll(async () => {
      api?.close();
      await prometheus?.stop();
      await cluster?.dispose();
      rmSync(folder, { recursive: true });
    });

    test.each([
      'check config --lint-fatal scrape.yaml',
      'check rules --lint-fatal alerts.yaml',
      'test rules alerts.test.yaml',
    ])('promtool %s has no complaint', async (command) => {
      const output = await run('sh', ['-c', `promtool ${command} 2>&1`], { cwd: folder, environment });
      expect(output).toContain('SUCCESS');
      expect(output).not.toMatch(/FAILED|WARNING/);
    });

    test('a wrong certificate fires, whether a reload has refused it or a server has started with it', async () => {
      await calm();
      const leader = await cluster.leader();
      const [restarted] = cluster.followersOf(leader);
      for (const server of [leader, restarted]) await useForeignCertificate(server);
      expect((await leader.http.send('PUT', '/v1/agent/reload', '', AS_OPERATOR)).status).toBe(500);
      await restarted.kill();
      restarted.start();
      await eventually('the server listens', () => restarted.http.send('GET', '/healthz'));
      const alertname = 'TribuneCertificateWrong';
      await expectAlerts(
        { alertname, instance: targetOf(leader), problem: 'files_refused' },
        { alertname, peer: restarted.host, problem: 'peer_refused' },
      );
      for (const server of [leader, restarted]) useOwnCertificate(server);
      await leader.http.put('/v1/agent/reload', undefined, AS_OPERATOR);
      await restarted.kill();
      await cluster.revive();
    });

    test('stalled commits fire', async () => {
      await calm();
      const leader = await cluster.leader();
      for (const server of cluster.servers) disks.slow(server, 10 * MINUTE_MS);
      const write = leader.http.send('PUT', '/v1/kv/a', '1', AS_OPERATOR).catch(() => undefined);
      await expectAlerts({ alertname: 'TribuneCommitsStalled', instance: targetOf(leader) });
      for (const server of cluster.servers) disks.slow(server, 0);
      await Promise.all([write, ...cluster.servers.map((server) => server.kill())]);
      await cluster.revive();
    });

    test('a lost quorum fires, and the survivor reports the bad values', async () => {
      await calm();
      const leader = await cluster.leader();
      await Promise.all(cluster.followersOf(leader).map((server) => server.kill()));
      await expectAlerts({ alertname: 'TribuneNoLeader', instance: targetOf(leader) });
      for (const gauge of ['consul_.*autopilot_healthy', 'consul_.*autopilot_failure_tolerance'])
        expect(await query(`{__name__=~"${gauge}"} == 0`)).toHaveLength(1);
      const missing = await query('ALERTS{alertname="TribuneVoterMissing"}');
      expect(missing.map(({ metric }) => metric.node).sort()).toEqual(
        cluster.followersOf(leader).map(({ name }) => name),
      );
      await cluster.revive();
    });
  });
});
