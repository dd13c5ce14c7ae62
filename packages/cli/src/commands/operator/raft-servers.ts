import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { expectArguments, withContext } from '../../errors/command-error';
import { formatFlag, isJson } from '../../flags/format-flag';
import { printJson } from '../../json/exact-json';
import { columns } from '../../output/columns';
import { readableBytes } from '../../output/readable-bytes';
import { command } from '../command';

type Server = AnswerOf<HttpApi['GET /v1/operator/raft/servers']>[number];

const HEADER = ['Node', 'State', 'Last Entry', 'Applied', 'Disk Free', 'Disk Required', 'Commit p99', 'Disk Sync p99'];

export const raftServers = command({
  usage: 'operator raft servers [options]',
  about: `  Displays the log and the disk of each Raft server, as the server reports them.
  A server rejects writes when its disk has less free space than required. The
  last columns are the p99 latency of commits and of disk writes in the last
  minute. Only the leader measures commits.`,
  api: 'server',
  flags: formatFlag,
  async run({ flags: { format }, args, terminal, client }) {
    expectArguments(args);
    const wantsJson = isJson(format);
    const servers = await withContext('Error reading the servers', () => client().ask('GET /v1/operator/raft/servers'));
    terminal.print(wantsJson ? printJson(servers, '    ') : columns([HEADER, ...servers.map(rowOf)]));
    return 0;
  },
});

const rowOf = (server: Server): string[] => [
  server.Node || server.ID,
  stateOf(server),
  String(server.LastIndex ?? '-'),
  String(server.AppliedIndex ?? '-'),
  sizeOf(server.DiskFreeBytes),
  sizeOf(server.DiskRequiredBytes),
  timeOf(server.CommitP99Ms),
  timeOf(server.PersistP99Ms),
];

function stateOf({ Answered, Leader, Voter }: Server): string {
  if (!Answered) return 'no answer';
  return Leader ? 'leader' : Voter ? 'follower' : 'non-voter';
}

const sizeOf = (bytes: number | undefined): string => (bytes === undefined ? '-' : readableBytes(bytes));
const timeOf = (ms: number | undefined): string => (ms === undefined ? '-' : `${ms.toFixed(1)} ms`);
