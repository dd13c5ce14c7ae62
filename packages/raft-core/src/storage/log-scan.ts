/** Result of a scan of all entries: where the valid part ends, and what the core must know about it. */
import type { TermStart } from '../core/config';
import { decodeConfiguration } from '../core/configuration-codec';
import type { Configuration, Entry, LogIndex } from '../core/message';
import { entriesOf, type Run } from './entry-run';
import type { LogHead } from './log-head';
import type { Link } from './log-record';
import { asDamage } from './storage-error';

export interface LogScan {
  lastIndex: LogIndex;
  lastLink: Link;
  readonly termStarts: TermStart[];
  readonly configurations: { readonly index: LogIndex; readonly configuration: Configuration }[];
  /** Why the scan ended early; undefined when it reached the end. */
  damage?: unknown;
}

/**
 * Follows the chain from the head's base to the end or the first invalid record. The first run may begin with compacted
 * entries. Throws RAFT_FORMAT_UNKNOWN for data of a later version.
 */
export async function scanLog(head: LogHead, batches: AsyncIterable<readonly Run[]>): Promise<LogScan> {
  const scan: LogScan = { lastIndex: head.base.index, lastLink: head.baseLink, termStarts: [], configurations: [] };
  try {
    for await (const batch of batches) for (const run of batch) takeRun(scan, run);
  } catch (error) {
    scan.damage = asDamage(error);
  }
  return scan;
}

function takeRun(scan: LogScan, run: Run): void {
  const expected = scan.lastIndex + 1;
  const hasBegun = scan.termStarts.length > 0;
  if (hasBegun && run.first < expected) throw new Error(`log entry ${run.first} exists twice`);
  for (const { entry, link } of entriesOf(run, expected, scan.lastLink)) {
    note(scan, entry);
    scan.lastIndex = entry.index;
    scan.lastLink = link;
  }
}

function note(scan: LogScan, entry: Entry): void {
  if (scan.termStarts.at(-1)?.term !== entry.term) scan.termStarts.push({ term: entry.term, index: entry.index });
  if (entry.kind === 'configuration') {
    scan.configurations.push({ index: entry.index, configuration: decodeConfiguration(entry.data) });
  }
}
