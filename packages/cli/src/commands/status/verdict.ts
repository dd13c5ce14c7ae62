import { readableBytes } from '../../output/readable-bytes';
import { readableSpan } from '../../output/readable-span';
import { certificatesIn, holdersIn, type Certificate, type Overview, type Server } from './overview';
import type { Readings } from './readings';

export interface Verdict {
  readonly Status: 'ok' | 'problem' | 'unknown';
  readonly Problems: readonly string[];
  /** What could not be read, and why. */
  readonly Unknown: readonly string[];
}

export interface Standards {
  readonly nowMs: number;
  /** With 0, the age of backups is not judged. */
  readonly backupAgeMsMax: number;
}

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

/** The margins are those of the shipped alerts. */
const LAG_SECONDS_MAX = 300;
const SOURCES: Readonly<Record<Certificate['Source'], { readonly title: string; readonly marginMs: number }>> = {
  cert_file: { title: 'the cert_file', marginMs: 14 * DAY_MS },
  ca_file: { title: 'the ca_file', marginMs: 14 * DAY_MS },
  cluster_ca: { title: "the cluster's CA", marginMs: 90 * DAY_MS },
  issued: { title: 'the self-renewing certificate', marginMs: 12 * HOUR_MS },
  mesh: { title: "the mesh's CA", marginMs: 30 * DAY_MS },
};

const CERTIFICATE_PROBLEMS: Readonly<Record<string, string>> = {
  files_refused: 'its last reload has refused the files',
  not_trusted: 'its own CA does not trust its certificate',
  refused_by_peer: 'a server refuses its certificate',
  peer_refused: "it refuses a server's certificate",
};

export function verdictOn(overview: Overview, readings: Readings, standards: Standards): Verdict {
  const problems = new Set([
    ...(overview.Leader === null ? ['The cluster has no leader.'] : []),
    ...(overview.Servers ?? []).flatMap(serverProblems),
    ...voterProblems(overview.Servers ?? []),
    ...memberProblems(readings),
    ...clientProblems(readings),
    ...replicationProblems(readings),
    ...certificateProblems(readings, standards.nowMs),
    ...backupProblems(readings, standards),
  ]);
  const unknown = unknownIn(overview, readings);
  const status = problems.size > 0 ? 'problem' : unknown.length > 0 ? 'unknown' : 'ok';
  return { Status: status, Problems: [...problems], Unknown: unknown };
}

export function expiryText({ Node, Source, ExpiresAt }: Certificate, nowMs: number): string {
  const leftMs = Date.parse(ExpiresAt) - nowMs;
  const when = leftMs > 0 ? `expires in ${readableSpan(leftMs)}` : `expired ${readableSpan(-leftMs)} ago`;
  return `${SOURCES[Source].title}${Node === undefined ? '' : ` of ${Node}`} ${when}`;
}

function serverProblems({
  Node,
  Healthy,
  Responds,
  DiskFreeBytes = Infinity,
  DiskRequiredBytes = 0,
  MemoryFull,
}: Server): string[] {
  if (Responds === false) return [`The server ${Node} does not respond.`];
  const [free, required] = [DiskFreeBytes, DiskRequiredBytes];
  const space = (): string => `${readableBytes(free)} are free, and writes need ${readableBytes(required)}`;
  return [
    ...(Healthy === false ? [`The server ${Node} is not healthy.`] : []),
    ...(MemoryFull ? [`The server ${Node} refuses new data, because the servers' memory is nearly full.`] : []),
    ...(free < 2 * required ? [`The disk of ${Node} is ${free < required ? '' : 'nearly '}full: ${space()}.`] : []),
  ];
}

/** This is what remains if one of three servers leaves or loses its vote, while all that vote are healthy. */
const voterProblems = (servers: readonly Server[]): readonly string[] =>
  servers.filter(({ Role }) => Role !== 'non-voter').length === 2
    ? ['Only two servers vote, so writes stop if either fails.']
    : [];

const memberProblems = ({ autopilot, cluster }: Readings): readonly string[] => [
  ...(autopilot.value?.ForeignServers ?? []).map(({ Name }) => `The server ${Name} belongs to another cluster.`),
  ...(cluster.value?.MissingComponents ? ['A component is missing: see "tribune operator components".'] : []),
];

function clientProblems({ cluster }: Readings): readonly string[] {
  const failed = cluster.value?.FailedClients;
  if (!failed) return [];
  const agents = failed === 1 ? 'A client agent has' : `${failed} client agents have`;
  return [`${agents} failed: see "tribune members -status=failed".`];
}

const replicationProblems = ({ cluster }: Readings): readonly string[] =>
  (cluster.value?.Servers ?? [])
    .flatMap(({ Replication }) => Replication)
    .filter(({ Paused, LagSeconds }) => Paused || LagSeconds > LAG_SECONDS_MAX)
    .map(({ Source, Paused, LagSeconds }) => {
      const state = Paused ? 'paused' : `${readableSpan(LagSeconds * 1000)} behind`;
      return `Replication from ${Source} is ${state}: see /v1/internal/replication.`;
    });

function certificateProblems(readings: Readings, nowMs: number): readonly string[] {
  const isDue = ({ Source, ExpiresAt }: Certificate): boolean =>
    Date.parse(ExpiresAt) - nowMs < SOURCES[Source].marginMs;
  const due = certificatesIn(readings).filter(isDue);
  return [
    ...due.map((one) => `${capitalized(expiryText(one, nowMs))}.`),
    ...holdersIn(readings).flatMap(({ Node, Problems }) =>
      Problems.map((problem) => `TLS is wrong at ${Node}: ${CERTIFICATE_PROBLEMS[problem] ?? problem}.`),
    ),
  ];
}

function backupProblems({ cluster }: Readings, { nowMs, backupAgeMsMax }: Standards): readonly string[] {
  const { LastSnapshotAt: savedAt, FailingSnapshotChecks: failing } = cluster.value ?? {};
  const problems = failing ? ['Scheduled snapshots fail: see the checks of the service consul-snapshot.'] : [];
  if (backupAgeMsMax === 0 || savedAt === undefined) return problems;
  if (savedAt === null) return [...problems, 'No backup has been saved yet.'];
  const ageMs = nowMs - Date.parse(savedAt);
  return ageMs > backupAgeMsMax ? [...problems, `The last backup is ${readableSpan(ageMs)} old.`] : problems;
}

/** Gives one sentence for each reason. */
function unknownIn({ Servers = [] }: Overview, { autopilot, disks, cluster, agent }: Readings): readonly string[] {
  const { value: report } = cluster;
  const isAway = (part: unknown): string | undefined =>
    report && part === undefined ? 'a component of the server that has responded is away' : undefined;
  const gaps: readonly (readonly [string, string | undefined])[] = [
    ['the servers', autopilot.failure],
    ['the disks', disks.failure],
    ["the agents' versions", cluster.failure ?? isAway(report?.Versions)],
    ["the servers' certificates", cluster.failure],
    ['the last backup', cluster.failure ?? isAway(report?.LastSnapshotAt)],
    ["this agent's certificates", agent?.failure],
    ...Servers.flatMap(({ ID, Node, Responds, DiskFreeBytes }) => {
      const reason = Responds === false ? 'the server does not respond' : undefined;
      const lacksDisk = disks.value && DiskFreeBytes === undefined;
      const lacksCertificates = report?.Servers.every((one) => one.ID !== ID);
      const why = reason ?? 'the server has an older version, or its API does not respond';
      return [
        [`the disk of ${Node}`, lacksDisk ? (reason ?? 'the server reports none') : undefined],
        [`the certificates of ${Node}`, lacksCertificates ? why : undefined],
      ] as const;
    }),
  ];
  const byReason = Map.groupBy(
    gaps.filter(([, reason]) => reason !== undefined),
    ([, reason]) => reason,
  );
  return [...byReason].map(([reason, same]) => `${capitalized(same.map(([what]) => what).join(', '))}: ${reason}`);
}

const capitalized = (text: string): string => text[0]!.toUpperCase() + text.slice(1);
