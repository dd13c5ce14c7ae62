import { HttpClient } from '@tribune/agent-client/http-client';
import { readSettings } from '@tribune/agent-client/settings';
import { compareStates, type Difference } from '@tribune/consul-data';
import { usageError, withContext } from '../../errors/command-error';
import { texts, toggle } from '../../flags/flag';
import { linesOf } from '../../output/printable';
import { command } from '../command';
import { stateOfCluster, stateOfFile, type DatacenterState } from './datacenter-state';
import { laterWrites } from './later-writes';

const DIFFERENT = 2;
const ADDRESS = /^(https?|unix):\/\//;

export const migrateVerify = command({
  usage: 'migrate verify [options] FIRST [SECOND]',
  about: `  Compares two states record by record, and prints the records and fields that
  differ, but no values. Each is a snapshot file or the address of an agent, of
  Consul or of Tribune. Without SECOND, it is the cluster at -http-addr. With
  ACLs, it needs a management token.

    $ tribune migrate verify before.snap
    $ tribune migrate verify https://consul:8501 https://tribune:8501

  Without SECOND, FIRST is taken for an earlier state of the cluster. What the
  cluster has written since is listed apart, and is no difference. Deletions
  are known from the history, which begins at the cutover, so save FIRST just
  before that.

  It does not compare the output of checks, coordinates, built-in policies, the
  servers' own service and services that were imported from peers.

  Returns 0 if nothing differs, 2 if something does, and 1 after an error.`,
  api: 'server',
  flags: {
    indexes: toggle('Compare CreateIndex and ModifyIndex, too.'),
    strict: toggle('Count what the cluster has written since FIRST as differences, too.'),
    'ignore-prefix': texts(
      'Skip keys with this prefix, such as those that are being written. Can be repeated.',
      'prefix',
    ),
  },
  async run({ flags, args, terminal, client }) {
    if (args.length < 1 || args.length > 2) throw usageError(`Expected one or two arguments, got ${args.length}`);
    const stateOf = async (source: string | undefined): Promise<DatacenterState> => {
      if (source === undefined) return stateOfCluster(client());
      if (!ADDRESS.test(source)) return stateOfFile(source);
      const settings = () => readSettings({ ...flags, 'http-addr': source }, terminal.env);
      return stateOfCluster(new HttpClient(await withContext(`Error connecting to ${source}`, settings)));
    };
    const names = { first: args[0]!, second: args[1] ?? 'the cluster' };
    const [first, second] = await Promise.all([stateOf(args[0]), stateOf(args[1])]);
    const { records, differences } = compareStates(first.tables, second.tables, flags.indexes);
    const isIgnored = ({ kind, name }: Difference): boolean =>
      kind === 'key' && flags['ignore-prefix'].some((prefix) => name.startsWith(prefix));
    const compared = differences.filter((one) => !isIgnored(one));
    const later = args.length === 1 && !flags.strict ? await laterWrites(compared, first, client()) : undefined;
    const isNew = (one: Difference): boolean => later?.has(one) === true;
    const written = compared.filter(isNew);
    if (written.length > 0) terminal.print(linesOf([`Written since index ${first.index}:`, ...writtenLines(written)]));
    const lines = [
      ...compared.filter((one) => !isNew(one)).map((one) => differenceLine(one, names)),
      ...unreadLines(first, names.first),
      ...unreadLines(second, names.second),
    ];
    if (lines.length > 0) terminal.print(linesOf(lines));
    const result = lines.length === 1 ? '1 difference' : `${lines.length || 'no'} differences`;
    terminal.print(`Compared ${records} records at indexes ${first.index} and ${second.index}: ${result}`);
    return lines.length === 0 ? 0 : DIFFERENT;
  },
});

function differenceLine({ kind, name, onlyIn, fields }: Difference, names: Record<'first' | 'second', string>): string {
  return `${kind} ${name}: ${onlyIn ? `only in ${names[onlyIn]}` : `differs in ${fields.join(', ')}`}`;
}

/** Applications write keys all the time, so those are only counted. */
function writtenLines(written: readonly Difference[]): readonly string[] {
  const others = written.filter(({ kind }) => kind !== 'key').map(({ kind, name }) => `  ${kind} ${name}`);
  return others.length === written.length ? others : [`  keys: ${written.length - others.length}`, ...others];
}

/** What Tribune cannot read is not known to be the same, so it counts as a difference. */
const unreadLines = ({ unsupported }: DatacenterState, name: string): readonly string[] =>
  [...unsupported].map(([what, count]) => `${what}: ${count} in ${name} cannot be compared`);
