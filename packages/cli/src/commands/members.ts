import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { messageOf } from '@tribune/platform/coded-error';
import { CommandError, usageError, withContext } from '../errors/command-error';
import { text, toggle } from '../flags/flag';
import { formatFlag, isJson } from '../flags/format-flag';
import { partitionFlag } from '../flags/http-flags';
import { patternOf } from '../flags/pattern';
import { printJson } from '../json/exact-json';
import { columns } from '../output/columns';
import { command } from './command';

type Member = AnswerOf<HttpApi['GET /v1/agent/members']>[number];

const ALL_SEGMENTS = '_all';
/** Serf's numbers. */
const STATUS = ['none', 'alive', 'leaving', 'left', 'failed'];
/** Exit code when no member matches, different from an error. */
const NO_MATCH = 2;

export const members = command({
  usage: 'members [options]',
  about: '  Outputs the members of a running Tribune agent.',
  api: 'client',
  flags: {
    detailed: toggle('Provides detailed information about nodes. The tag "tribune" is their version of Tribune.'),
    filter: text('Filter to use with the request'),
    segment: text('If provided, output is filtered to only nodes in the given network segment.', ALL_SEGMENTS),
    status: text('If provided, output is filtered to only nodes matching the regular expression for status.', '.*'),
    wan: toggle('If the agent is in server mode, this can be used to return the other peers in the WAN pool.'),
    ...formatFlag,
    ...partitionFlag,
  },
  async run({ flags, terminal, client }) {
    const status = patternOf(flags.status, 'status');
    const wantsJson = isJson(flags.format);
    const query = { filter: flags.filter || undefined, segment: flags.segment, wan: flags.wan ? '1' : undefined };
    const all = await withContext('Error retrieving members', () => client().ask('GET /v1/agent/members', query));
    const isAll = flags.segment === ALL_SEGMENTS;
    const chosen = all.map((one) => withDefaults(one, isAll)).filter((one) => status.test(statusOf(one)));
    chosen.sort((a, b) => order(a.Name, b.Name) || order(a.Tags['segment'] ?? '', b.Tags['segment'] ?? ''));
    if (wantsJson) terminal.print(printJson(chosen, '    '));
    else if (chosen.length > 0) terminal.print(columns(flags.detailed ? detailedRows(chosen) : standardRows(chosen)));
    return chosen.length === 0 ? NO_MATCH : 0;
  },
});

const order = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
const statusOf = ({ Status }: Member): string => STATUS[Status] ?? 'none';
const addressOf = ({ Addr, Port }: Member): string => (Addr.includes(':') ? `[${Addr}]:${Port}` : `${Addr}:${Port}`);

/** Every member is in the default partition, and servers are in all network segments. */
function withDefaults(member: Member, isAll: boolean): Member {
  const { ap, segment, role } = member.Tags;
  const shown = isAll && role === 'consul' ? '<all>' : segment || '<default>';
  return { ...member, Tags: { ...member.Tags, ap: ap || 'default', segment: shown } };
}

function standardRows(all: readonly Member[]): string[][] {
  const isMixed = all.some(isTribune);
  return [
    ['Node', 'Address', 'Status', 'Type', 'Build', 'Protocol', 'DC', 'Partition', 'Segment'],
    ...all.map((one) => standardRow(one, isMixed)),
  ];
}

/** Its tag ends with its name, that of Consul with a revision. */
const isTribune = ({ Tags }: Member): boolean => Tags['build']?.endsWith(':tribune') ?? false;

/** Beside Tribune's agents, those of Consul are marked: they can still be replaced. */
function buildOf(member: Member, isMixed: boolean): string {
  const build = member.Tags['build']?.split(':')[0];
  if (!build) return '< 0.3';
  return isMixed && !isTribune(member) ? `${build}:consul` : build;
}

const TYPES: Readonly<Record<string, string>> = { node: 'client', consul: 'server' };

function standardRow(member: Member, isMixed: boolean): string[] {
  const { Tags } = member;
  const type = TYPES[Tags['role'] ?? ''];
  const known = [member.Name, addressOf(member), statusOf(member)];
  if (type === undefined) return [...known, 'unknown', '', '', '', '', ''];
  const build = buildOf(member, isMixed);
  return [...known, type, build, Tags['vsn'] ?? '', Tags['dc'] ?? '', Tags['ap'] ?? '', Tags['segment'] ?? ''];
}

function detailedRows(all: readonly Member[]): string[][] {
  const tags = ({ Tags }: Member): string =>
    Object.keys(Tags)
      .sort()
      .map((name) => `${name}=${Tags[name]}`)
      .join(',');
  return [
    ['Node', 'Address', 'Status', 'Tags'],
    ...all.map((one) => [one.Name, addressOf(one), statusOf(one), tags(one)]),
  ];
}

export const join = command({
  usage: 'join [options] address ...',
  about: `  Tells a running Tribune agent (with "tribune agent") to join the cluster by
  specifying at least one existing member.`,
  api: 'client',
  flags: { wan: toggle('Joins a server to another server in the WAN pool.'), ...partitionFlag },
  async run({ flags, args, terminal, client }) {
    if (args.length === 0) throw usageError('At least one address to join must be specified.');
    const query = { wan: flags.wan ? '1' : undefined };
    let joined = 0;
    for (const address of args) {
      try {
        await client().tell('PUT /v1/agent/join/{address}', { address, ...query });
        joined++;
      } catch (error) {
        if (error instanceof CommandError) throw error;
        terminal.printError(`Error joining address '${address}': ${messageOf(error)}`);
      }
    }
    if (joined === 0) throw new CommandError('Failed to join any nodes.');
    terminal.print(`Successfully joined cluster by contacting ${joined} nodes.`);
    return 0;
  },
});

export const forceLeave = command({
  usage: 'force-leave [options] name',
  about: `  Forces a member of a cluster to enter the "left" state. Note that if the member
  is still actually alive, it will eventually rejoin the cluster. This command
  is most useful for cleaning out "failed" nodes that are never coming back. If
  you do not force leave a failed node, the agents will attempt to reconnect to
  it for some period of time before eventually reaping it.`,
  api: 'client',
  flags: {
    prune: toggle('Remove agent completely from list of members'),
    wan: toggle('Exclusively leave the agent from the WAN pool.'),
    ...partitionFlag,
  },
  async run({ flags, args, client }) {
    const [name] = args;
    if (args.length !== 1 || name === undefined)
      throw usageError('A single node name must be specified to force leave.');
    const query = { prune: flags.prune ? '1' : undefined, wan: flags.wan ? '1' : undefined };
    await withContext('Error force leaving', () =>
      client().tell('PUT /v1/agent/force-leave/{node}', { node: name, ...query }),
    );
    return 0;
  },
});
