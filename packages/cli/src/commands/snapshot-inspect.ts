import { int, text, toggle } from '../flags/flag';
import { printJson, type Json } from '../json/exact-json';
import { CommandError } from '../errors/command-error';
import { readableBytes } from '../output/readable-bytes';
import { command } from './command';
import { withSnapshotOf } from './snapshot';
import { identityFlags } from './snapshots/encryption-flags';
import { leftOutText, readSnapshot } from './snapshots/snapshot-file';
import { rowsOf } from './snapshot-rows';
import { oneLine } from '../output/printable';

export const snapshotInspect = command({
  usage: 'snapshot inspect [options] FILE',
  about: `  Displays information about a snapshot of Tribune or Consul. FILE can also be a
  pipe, a server's own file in its data directory, or a directory or a bucket
  as for "tribune snapshot restore".

  To inspect the file "backup.snap":

    $ tribune snapshot inspect backup.snap

  To find the key prefixes that use most space:

    $ tribune snapshot inspect -kvdetails backup.snap`,
  api: 'none',
  flags: {
    ...identityFlags,
    format: text('Output format {pretty|json}', 'pretty'),
    kvdepth: int(
      'Can only be used with -kvdetails. The key prefix depth used to breakdown KV store data. Defaults to 2.',
      2,
    ),
    kvdetails: toggle("Provides a detailed KV space usage breakdown for any KV data that's been stored."),
    kvfilter: text('Can only be used with -kvdetails. Limits KV key breakdown using this prefix filter.'),
  },
  async run({ flags, args, terminal }) {
    const types = new Statistics();
    const keys = new Statistics();
    const count = (chunk: Uint8Array): void => {
      for (const { type, key, bytes } of rowsOf(chunk)) {
        types.add(type, bytes);
        if (flags.kvdetails && key?.startsWith(flags.kvfilter))
          keys.add(key.split('/').slice(0, flags.kvdepth).join('/'), bytes);
      }
    };
    const read = await withSnapshotOf(args, flags.identity, terminal, (file) =>
      readSnapshot('Error reading snapshot', file, count),
    );
    const { ID, Size, Index, Term, Version } = read.meta;
    const leftOut = leftOutText(read);
    if (leftOut) terminal.printError(leftOut);
    const info: SnapshotInfo = {
      Meta: { ID, Size, Index, Term, Version },
      types,
      keys: flags.kvdetails ? keys : undefined,
    };
    if (flags.format === 'json') terminal.print(asJson(info));
    else if (flags.format === 'pretty') terminal.print(asText(info));
    else throw new CommandError(`Error outputting enhanced snapshot data: Unknown format: ${flags.format}`);
    return 0;
  },
});

interface SnapshotInfo {
  readonly Meta: Readonly<Record<string, string | number>>;
  readonly types: Statistics;
  readonly keys: Statistics | undefined;
}

interface Group {
  readonly Name: string;
  Sum: number;
  Count: number;
}

/** Number and size of rows by name. */
class Statistics {
  private readonly groups = new Map<string, Group>();
  total = 0;

  add(name: string, bytes: number): void {
    const group = this.groups.get(name) ?? { Name: name, Sum: 0, Count: 0 };
    this.groups.set(name, group);
    group.Sum += bytes;
    group.Count += 1;
    this.total += bytes;
  }

  /** The largest first. */
  sorted(): readonly Group[] {
    return [...this.groups.values()].sort((a, b) => b.Sum - a.Sum || (a.Name < b.Name ? -1 : 1));
  }
}

const asJson = ({ Meta, types, keys }: SnapshotInfo): string =>
  printJson(
    {
      Meta,
      Stats: types.sorted(),
      StatsKV: keys?.sorted() ?? null,
      TotalSize: types.total,
      TotalSizeKV: keys?.total ?? 0,
    } as unknown as Json,
    '   ',
  );

function asText({ Meta, types, keys }: SnapshotInfo): string {
  const head = Object.entries(Meta).map(([name, value]) => [name, String(value)]);
  const blocks = [head, tableOf('Type', types), ...(keys ? [tableOf('Key Name', keys)] : [])];
  return blocks.map(aligned).join('\n\n');
}

const tableOf = (title: string, statistics: Statistics): string[][] => [
  [title, 'Count', 'Size'],
  ['----', '----', '----'],
  ...statistics.sorted().map(({ Name, Count, Sum }) => [Name, String(Count), readableBytes(Sum)]),
  ['----', '----', '----'],
  ['Total', '', readableBytes(statistics.total)],
];

/** Six spaces between columns, one before the first. */
function aligned(texts: readonly (readonly string[])[]): string {
  const rows = texts.map((row) => row.map(oneLine));
  const widths = rows[0]!.map((_, at) => Math.max(...rows.map((row) => row[at]!.length)) + 6);
  const line = (row: readonly string[]): string =>
    row.map((cell, at) => (at === row.length - 1 ? cell : cell.padEnd(widths[at]!))).join('');
  return rows.map((row) => ` ${line(row)}`).join('\n');
}
