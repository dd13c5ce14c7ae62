import { CommandError, expectArguments } from '../../errors/command-error';
import { duration } from '../../flags/flag';
import { formatFlag, isJson } from '../../flags/format-flag';
import { columns } from '../../output/columns';
import { linesOf } from '../../output/printable';
import { readableBytes } from '../../output/readable-bytes';
import { readableSpan } from '../../output/readable-span';
import { command } from '../command';
import { overviewOf, type Overview, type Server } from './overview';
import { readCluster } from './readings';
import { expiryText, verdictOn, type Verdict } from './verdict';

const EXIT_CODES = { ok: 0, unknown: 1, problem: 2 } as const;
/** As in the alert, it suits daily backups. */
const BACKUP_AGE_NS = 26 * 3_600e9;

export const status = command({
  usage: 'status [options]',
  about: `  Shows the leader, the servers with their disks, the failure tolerance, the
  versions of Tribune, the next certificate to expire, and the last backup.

      $ tribune status

  The exit code is 0 if all is well, 2 if something is wrong, and otherwise 1
  if something could not be read. With ACLs, this needs operator:read.`,
  api: 'server',
  flags: {
    'max-backup-age': duration('An older backup, or none, is a problem. The default is 26h, and 0 accepts any.'),
    ...formatFlag,
  },
  async run({ flags, args, terminal, client }) {
    expectArguments(args);
    const wantsJson = isJson(flags.format);
    const backupAgeMsMax = (flags['max-backup-age'] ?? BACKUP_AGE_NS) / 1e6;
    if (backupAgeMsMax < 0) throw new CommandError('-max-backup-age must not be negative');
    const readings = await readCluster(client());
    const [overview, nowMs] = [overviewOf(readings), Date.now()];
    const verdict = verdictOn(overview, readings, { nowMs, backupAgeMsMax });
    terminal.print(wantsJson ? JSON.stringify({ ...verdict, ...overview }, null, 4) : textOf(overview, verdict, nowMs));
    return EXIT_CODES[verdict.Status];
  },
});

function textOf(overview: Overview, { Status, Problems, Unknown }: Verdict, nowMs: number): string {
  const { Leader, FailureTolerance, Servers, Versions, NextCertificate, LastBackup } = overview;
  const summary = columns([
    ['Leader:', shown(Leader, String)],
    ['Failure tolerance:', shown(FailureTolerance, String)],
    ['Versions:', shown(Versions, versionsText)],
    ['Next certificate:', shown(NextCertificate, (one) => expiryText(one, nowMs))],
    ['Last backup:', shown(LastBackup, (at) => `${readableSpan(nowMs - Date.parse(at))} ago`)],
  ]);
  const parts = [
    summary,
    Servers?.length ? columns([HEADINGS, ...Servers.map(rowOf)]) : '',
    listOf('Problems:', Problems),
    listOf('Could not be read:', Unknown),
    Status === 'ok' ? 'All is well.' : '',
  ];
  return parts.filter((part) => part !== '').join('\n\n');
}

const HEADINGS = ['Server', 'Address', 'Role', 'Healthy', 'Version', 'Disk Free'];

const rowOf = ({ Node, Address, Role, Healthy, Version, DiskFreeBytes }: Server): string[] => [
  Node,
  Address,
  Role,
  shown(Healthy, (isHealthy) => (isHealthy ? 'yes' : 'no')),
  shown(Version, String),
  shown(DiskFreeBytes, readableBytes),
];

const shown = <T>(value: T | null | undefined, textFor: (known: T) => string): string =>
  value === undefined ? 'unknown' : value === null ? 'none' : textFor(value);

const versionsText = (versions: Readonly<Record<string, number>>): string =>
  Object.entries(versions)
    .map(([version, count]) => `${version} on ${count} ${count === 1 ? 'agent' : 'agents'}`)
    .join(', ');

const listOf = (title: string, lines: readonly string[]): string =>
  lines.length === 0 ? '' : linesOf([title, ...lines.map((line) => `  ${line}`)]);
