import { overviewOf } from './overview';
import { verdictOn } from './verdict';

const NOW_MS = Date.parse('2030-01-01T00:00:00Z');
const inHours = (hours: number): string => new Date(NOW_MS + hours * 3_600_000).toISOString();
const certificate = (Source: string, hours: number) => ({ Source, ExpiresAt: inHours(hours) });

function healthy() {
  const names = ['a', 'b', 'c'];
  const holder = (Node: string) => ({
    ID: Node,
    Node,
    Certificates: [certificate('issued', 40)],
    Problems: [],
    Replication: [{ Source: 'dc1', Paused: false, LagSeconds: 300 }],
  });
  const server = (ID: string) => ({ ID, Name: ID, Status: ID === 'a' ? 'leader' : 'voter', Healthy: true });
  const disk = (ID: string) => ({ ID, Answered: true, DiskFreeBytes: 4_096, DiskRequiredBytes: 1_024 });
  return {
    leader: { value: '10.0.0.1:8300' },
    autopilot: { value: { FailureTolerance: 1, Servers: { a: server('a'), b: server('b'), c: server('c') } } },
    disks: { value: names.map(disk) },
    cluster: { value: { Servers: names.map(holder), Versions: { '1.0.0': 3 }, LastSnapshotAt: inHours(-1) } },
    agent: { value: holder('client') },
  };
}

function verdictAfter(change: (readings) => unknown, backupAgeMsMax = 26 * 3_600_000) {
  const readings = healthy();
  change(readings);
  return verdictOn(overviewOf(readings), readings, { nowMs: NOW_MS, backupAgeMsMax });
}

test('all is well with a healthy cluster', () => {
  expect(verdictAfter(() => undefined)).toEqual({ Status: 'ok', Problems: [], Unknown: [] });
});

test.each([
  [
    'The cluster has no leader.',
    (r) => Object.assign(r.autopilot.value.Servers.a, { Status: 'voter', Healthy: false }),
  ],
  ['The cluster has no leader.', (r) => Object.assign(r, { autopilot: { failure: '500' }, leader: { value: '' } })],
  [expect.stringMatching(/^Only two servers vote/), (r) => delete r.autopilot.value.Servers.c],
  [expect.stringMatching(/^Only two servers vote/), (r) => (r.autopilot.value.Servers.c.Status = 'non-voter')],
  ['The server b is not healthy.', (r) => (r.autopilot.value.Servers.b.Healthy = false)],
  ['The server b does not respond.', (r) => (r.disks.value[1] = { ID: 'b', Answered: false })],
  [
    'The disk of b is nearly full: 1.5KB are free, and writes need 1KB.',
    (r) => (r.disks.value[1].DiskFreeBytes = 1_536),
  ],
  [
    "The server b refuses new data, because the servers' memory is nearly full.",
    (r) => (r.disks.value[1].MemoryFull = true),
  ],
  ['The disk of b is full: 0 are free, and writes need 1KB.', (r) => (r.disks.value[1].DiskFreeBytes = 0)],
  [
    'The cert_file of client expires in 13 days.',
    (r) => r.agent.value.Certificates.push(certificate('cert_file', 312)),
  ],
  [
    'The self-renewing certificate of b expired 2 hours ago.',
    (r) => (r.cluster.value.Servers[1].Certificates = [certificate('issued', -2)]),
  ],
  [
    "The cluster's CA expires in 89 days.",
    (r) => r.cluster.value.Servers.forEach(({ Certificates }) => Certificates.push(certificate('cluster_ca', 89 * 24))),
  ],
  ["The mesh's CA expires in 20 days.", (r) => (r.cluster.value.MeshAuthorityExpiresAt = inHours(480))],
  ['TLS is wrong at client: a server refuses its certificate.', (r) => r.agent.value.Problems.push('refused_by_peer')],
  ['No backup has been saved yet.', (r) => (r.cluster.value.LastSnapshotAt = null)],
  ['The last backup is 27 hours old.', (r) => (r.cluster.value.LastSnapshotAt = inHours(-27))],
  [expect.stringMatching(/^Scheduled snapshots fail/), (r) => (r.cluster.value.FailingSnapshotChecks = 1)],
  [expect.stringMatching(/^A client agent has failed/), (r) => (r.cluster.value.FailedClients = 1)],
  [expect.stringMatching(/^2 client agents have failed/), (r) => (r.cluster.value.FailedClients = 2)],
  [
    expect.stringMatching(/^Replication from dc1 is paused/),
    (r) => (r.cluster.value.Servers[0].Replication[0].Paused = true),
  ],
  [
    expect.stringMatching(/^Replication from dc1 is 10 minutes behind/),
    (r) => (r.cluster.value.Servers[0].Replication[0].LagSeconds = 600),
  ],
  [expect.stringMatching(/^A component is missing/), (r) => (r.cluster.value.MissingComponents = 1)],
])('a problem: %s', (problem, change) => {
  expect(verdictAfter(change)).toMatchObject({ Status: 'problem', Problems: [problem] });
});

test.each([
  [/^The servers: no$/, (r) => (r.autopilot = { failure: 'no' })],
  [/^The disks: no$/, (r) => (r.disks = { failure: 'no' })],
  [/versions, the servers' certificates, the last backup: no$/, (r) => (r.cluster = { failure: 'no' })],
  [/^This agent's certificates: no$/, (r) => (r.agent = { failure: 'no' })],
  [/^The certificates of b: .*older version/, (r) => r.cluster.value.Servers.splice(1, 1)],
  [/^The disk of b: /, (r) => delete r.disks.value[1].DiskFreeBytes],
  [/^The last backup: .*away/, (r) => delete r.cluster.value.LastSnapshotAt],
])('what could not be read is not well: %s', (unknown, change) => {
  expect(verdictAfter(change)).toEqual({ Status: 'unknown', Problems: [], Unknown: [expect.stringMatching(unknown)] });
});

test('a cluster needs no backup if any age is accepted', () => {
  expect(verdictAfter((r) => (r.cluster.value.LastSnapshotAt = null), 0).Status).toBe('ok');
});
