// The shipped rules run unchanged and in real time, so each test has a cluster of its own, and all of them wait at the same time.
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { ROOT } from '@tribune/testkit';
import { rewriteLog } from '../../src/faults/rewrite-log';
import { ARTIFACTS, bootWithReleases, installation } from '../../src/lab/hosts/artifacts';
import { configureServer, MANAGEMENT_TOKEN, startInProductionShape } from '../../src/lab/hosts/production-shape';
import { Prometheus } from '../../src/lab/hosts/prometheus';
import { curlWith, prints } from '../../src/lab/shell';

const INSTALL = installation(ARTIFACTS['the Debian package']);
const RULES = readFileSync(join(ROOT, 'deploy/monitoring/alerts.yaml'), 'utf8');
const SNAPSHOTS = { snapshot_agent: { token: MANAGEMENT_TOKEN, snapshot: { interval: '1m' } } };
const JOIN = { retry_join: ['10.0.0.11'] };
const WRITES = `for i in $(seq 1500); do
  curl -s -X PUT -d $i -H "X-Consul-Token: $CONSUL_HTTP_TOKEN" http://127.0.0.1:8500/v1/kv/load > /dev/null; sleep 1
done`;

const covered = [];
let starting = Promise.resolve();

/** `bringAbout` causes the situation, after which these alerts must fire. The clusters start one at a time. */
function situation(title, alerts, bringAbout, prepare = async () => undefined) {
  covered.push(...alerts);
  test.concurrent(title, async () => {
    const cluster = await bootWithReleases();
    const started = starting.then(async () => {
      await cluster.onAll(INSTALL);
      await prepare(cluster);
      await startInProductionShape(cluster);
    });
    starting = started.catch(() => undefined);
    try {
      await started;
      const prometheus = await Prometheus.start(cluster);
      await Promise.all([bringAbout(cluster, prometheus), prometheus.fires(...alerts)]);
    } finally {
      await cluster.lab.dispose();
    }
  });
}

async function addServer({ lab }, number, settings, datacenter) {
  const host = await lab.add(`server-${number}`, `10.0.0.1${number}`);
  await host.run(INSTALL);
  await configureServer(host, settings, datacenter);
  await host.write('/etc/tribune.d/zz.json', { acl: { tokens: { agent: MANAGEMENT_TOKEN } } });
  await host.run('systemctl start tribune');
  return host;
}

async function addSecondary(cluster, prometheus) {
  await cluster.first.run('cd certificates; tribune tls cert create -server -dc=dc2');
  const settings = {
    bootstrap_expect: 1,
    primary_datacenter: 'dc1',
    retry_join_wan: [cluster.first.address],
    client_addr: '0.0.0.0',
    acl: { enable_token_replication: true, tokens: { replication: MANAGEMENT_TOKEN } },
  };
  const secondary = await addServer(cluster, 4, settings, 'dc2');
  await prometheus.scrape(`${secondary.address}:8500`, { job: 'dc2', __scheme__: 'http' });
  await prints(secondary, 'curl -s http://127.0.0.1:8500/v1/acl/replication', /"ReplicatedTokenIndex":[1-9]/);
  return secondary;
}

const scheduleSnapshots = ({ servers }) =>
  Promise.all(servers.map((server) => server.write('/etc/tribune.d/snapshots.json', SNAPSHOTS)));

/** Once the disks hang, a leader that a busy machine has cost its role has no successor, which is another alert. */
const tolerateStalls = ({ servers }) =>
  Promise.all(
    servers.map((server) => server.write('/etc/tribune.d/stalls.json', { performance: { raft_multiplier: 5 } })),
  );

const dropping = (port) =>
  `nft 'table ip fault { chain in { type filter hook input priority 0; th dport ${port} drop; th sport ${port} drop; }; }'`;

situation(
  'a healthy cluster with a read replica raises nothing, even in a rolling restart',
  [],
  async (cluster, prometheus) => {
    await prometheus.scrape(`${(await addServer(cluster, 4, { ...JOIN, read_replica: true })).address}:8501`);
    await cluster.web.start('writes', WRITES);
    for (const host of cluster.hosts) await host.run('systemctl restart tribune').then(() => cluster.healthy());
    const longestMinutes = Math.max(...RULES.match(/(?<=for: )\d+(?=m)/g).map(Number));
    await sleep((longestMinutes + 2) * 60_000);
    expect(await prometheus.alerts('last_over_time(ALERTS{alertstate="firing"}[1h])')).toEqual([]);
  },
  scheduleSnapshots,
);

situation(
  'servers lack CPU, disk speed and disk space, and a new one gets no vote',
  [
    'TribuneServerWithoutVote',
    'TribuneLeaderChanges',
    'TribuneSlowDisk',
    'TribuneEventLoopLag',
    'TribuneDiskNearlyFull',
    'TribuneDiskFull',
  ],
  async (cluster, prometheus) => {
    for (let i = 0; i < 10; i++)
      await cluster.first.run('tribune operator raft transfer-leader').then(() => cluster.healthy());
    await cluster.first.run('tribune operator autopilot set-config -server-stabilization-time=10h');
    const added = await addServer(cluster, 4, JOIN);
    await prometheus.scrape(`${added.address}:8501`);
    const [slow, full] = await cluster.followersFirst();
    await cluster.web.start('writes', WRITES);
    const delayed = '-e trace=fdatasync -e inject=fdatasync:delay_exit=150000';
    await slow.start('slow-disk', `exec strace -qf -o /dev/null ${delayed} -p ${await slow.property('MainPID')}`);
    const pid = await added.property('MainPID');
    await added.start(
      'stalls',
      `for _ in $(seq 2000); do kill -STOP ${pid}; sleep 0.4; kill -CONT ${pid}; sleep 0.3; done`,
    );
    await full.run('fallocate --length=1G /var/log/large');
    await full.shrinkDisk(400);
    await prometheus.fires('TribuneDiskNearlyFull');
    expect(await prometheus.alerts()).not.toContain('TribuneDiskFull');
    await full.shrinkDisk(20);
  },
);

situation(
  'the disks of all servers hang',
  ['TribuneCommitsStalled'],
  async (cluster) => {
    await cluster.web.start('writes', WRITES);
    const hung = '-e trace=fdatasync -e inject=fdatasync:delay_exit=600s';
    // A leader whose disk hangs alone gives way, and then the cluster can end up without one.
    for (const server of await cluster.followersFirst())
      await server.start('hung-disk', `exec strace -qf -o /dev/null ${hung} -p ${await server.property('MainPID')}`);
  },
  tolerateStalls,
);

situation(
  'the network loses a server, the primary datacenter and gossip packets',
  [
    'TribuneServerUnhealthy',
    'TribuneVoterMissing',
    'TribuneMembersFailed',
    'TribuneGossipProbesFail',
    'TribuneReplicationLag',
  ],
  async (cluster, prometheus) => {
    const { first, servers, web } = cluster;
    const secondary = await addSecondary(cluster, prometheus);
    await secondary.run(dropping(8300));
    await first.run('tribune operator autopilot set-config -cleanup-dead-servers=false');
    await servers[2].cutLink();
    await web.start(
      'loss',
      `for _ in $(seq 150); do ${dropping(8301)}; sleep 6; nft delete table ip fault; sleep 2; done`,
    );
  },
);

situation('the servers of the primary start empty', ['TribuneReplicationPaused'], async (cluster, prometheus) => {
  await addSecondary(cluster, prometheus);
  for (const server of cluster.servers) await server.run('systemctl stop tribune; rm -r /var/lib/tribune/*');
  await Promise.all(cluster.servers.map((server) => server.run('systemctl start tribune')));
});

const IN_THE_PAST =
  'LD_PRELOAD=/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1 FAKETIME=-62h DONT_FAKE_MONOTONIC=1';

situation(
  'for more than two days, no snapshot was saved and no certificate was renewed',
  ['TribuneSnapshotsFail', 'TribuneSnapshotOld', 'TribuneCertificateNotRenewed'],
  async (cluster) => {
    await prints(
      cluster.web,
      `promtool query instant http://127.0.0.1:9090 'tribune_raft_core_snapshot_saved_timestamp_seconds > 0'`,
      /=>/,
    );
    for (const server of cluster.servers)
      await server.run('install -d -o root -m 700 /var/lib/tribune/saved-snapshots');
    await cluster.web.write('/etc/tribune.d/zz.json', { acl: { tokens: { agent: 'revoked' } } });
    await cluster.onAll('rm /usr/local/bin/tribune; systemctl restart tribune');
    // A check that was left from before the restart would also raise the alert, by expiring.
    for (const server of cluster.servers)
      await prints(
        server,
        `${curlWith()} http://127.0.0.1:8500/v1/health/node/${server.name}`,
        /saved-snapshots: .*EACCES/,
      );
  },
  async (cluster) => {
    await scheduleSnapshots(cluster);
    // Both systemd and the operator find this script before the package's command.
    await cluster.onAll(`printf '#!/bin/sh\\n${IN_THE_PAST} exec /usr/bin/tribune "$@"' > /usr/local/bin/tribune
      chmod +x /usr/local/bin/tribune`);
  },
);

situation(
  'a client agent is down, and a server runs without its health-runner',
  ['TribuneAgentUnreachable', 'TribuneComponentMissing'],
  async ({ servers: [, second], web }) => {
    await web.run('systemctl stop tribune');
    const run = ['gossip', 'raft-core', 'catalog-api', 'dns-gateway'];
    await second.write('/etc/tribune.d/pieces.json', { pieces: { run, owner: '127.0.0.1:8309', token: randomUUID() } });
    await second.run('systemctl restart tribune');
  },
);

const MISTAKES = [
  'TribuneServiceProtected',
  'TribuneCertificateExpires',
  'TribuneCertificateWrong',
  'TribuneCertificateAuthorityExpires',
  'TribuneForeignServer',
  'TribuneStateDivergence',
];
const LOST_QUORUM = ['TribuneNoLeader', 'TribuneLogIncomplete'];

situation(
  'mistakes pile up until all servers are down',
  [...MISTAKES, ...LOST_QUORUM, 'TribuneServersUnreachable'],
  async (cluster, prometheus) => {
    const {
      first,
      servers: [, , odd],
      web,
    } = cluster;
    await first.request('PUT', '/config', {
      body: { Kind: 'service-defaults', Name: 'web', ProtectionThreshold: 0.5 },
    });
    await web.run('systemctl stop web');
    const Config = { PrivateKeyBits: 384, IntermediateCertTTL: '240h', RootCertTTL: '240h' };
    await first.write('ca.json', { Provider: 'consul', Config });
    await first.run(`tribune connect ca set-config -config-file=ca.json
    cd certificates; rm dc1-*; tribune tls cert create -server -days=5; cp dc1-* /etc/tribune.d/; tribune reload`);
    await first.run(
      'cp /etc/tribune.d/dc1-server-consul-0.pem own.pem; echo wrong > /etc/tribune.d/dc1-server-consul-0.pem; tribune reload || true',
    );
    await first.run('cp own.pem /etc/tribune.d/dc1-server-consul-0.pem');
    const stray = await addServer(cluster, 4, { bootstrap_expect: 1 });
    await prints(stray, 'tribune members', /alive/);
    await stray.run(`tribune join ${first.address}`);
    await odd.run('tribune kv put odd the-right-value; tribune kv get odd; systemctl kill --signal=STOP tribune');
    await odd.run('systemctl kill --signal=KILL tribune; systemctl stop tribune');
    await rewriteLog(odd.pathOf('/var/lib/tribune'), 'the-right-value', 'the-wrong-value');
    await odd.run('chown -R tribune: /var/lib/tribune; systemctl start tribune');
    await prometheus.fires(...MISTAKES);

    for (const server of [stray, ...cluster.servers.slice(1)]) await server.run('systemctl stop tribune');
    await cluster.servers[1].run('rm -r /var/lib/tribune/raft/log; sleep 5; systemctl start tribune');
    await prometheus.fires(...LOST_QUORUM);

    expect(await prometheus.alerts()).not.toContain('TribuneServersUnreachable');
    for (const server of cluster.servers) await server.run('systemctl stop tribune');
  },
);

test('every shipped alert has a situation', () => {
  expect(new Set(covered)).toEqual(new Set(RULES.match(/(?<=- alert: )\w+/g)));
});
