/** Measures what a command adds. Quotas and the memory guard refuse growth, but never the report that an instance is ill or out of use. */
import { KEY_PROPOSAL, OVERRIDE_KINDS, overridingCheckOf, WITHDRAWN_PROPOSAL, type HealthCheck } from '@tribune/model';
import type { ReadTables } from '../tables/tables';
import type { TableRow } from '../tenancy/row-tenant';
import { bytesOf, bytesOfRow } from '../tenancy/row-usage';
import { rowBefore, type Delta } from '../view/delta';
import type { Command, Unindexed } from './command';
import { forecast } from './forecast';
import { sameRow } from './same-row';

/** The state of a check, and the maintenance or drain of an instance, may always grow to this size. */
export const STATUS_BYTES = 8_192;
/** An output of this length fits there in any script. */
const SHORT_OUTPUT_LENGTH = 2_048;

/** Whether a command adds rows or bytes. A server whose memory is nearly full refuses only these. */
export function adds(tables: ReadTables, command: Command): boolean {
  const grows = (delta: Delta): boolean => limitedBytesAfter(tables, delta) > limitedBytesBefore(tables, delta);
  return forecast(tables, command).some((delta) => delta.table !== 'tombstones' && grows(delta));
}

/** Returns the bytes of the row before a change, without those that no limit refuses. Otherwise they could be traded for others. */
export function limitedBytesBefore(tables: ReadTables, delta: Delta): number {
  const row = rowBefore(delta);
  return row ? limitedBytes(tables, { table: delta.table, row } as TableRow) : 0;
}

/** The same after the change. A new check counts with its state. */
export function limitedBytesAfter(tables: ReadTables, delta: Delta): number {
  if (delta.op === 'delete') return 0;
  return delta.before || isStatus(tables, delta) ? limitedBytes(tables, delta) : bytesOfRow(delta);
}

/** Whether a change reports only the health, the maintenance or the drain of something, or that a proposal was withdrawn. */
export function isStatusChange(tables: ReadTables, delta: Delta): boolean {
  if (isStatus(tables, delta)) return true;
  if (delta.table !== 'checks' || delta.op !== 'put' || !delta.before) return false;
  return sameRow(delta.row, { ...delta.before, ...stateOf(delta.row) });
}

/** Returns the command with only the end of long outputs of checks whose status changes, or undefined if it has none. */
export function withShortOutputs({ checks }: ReadTables, command: Command): Command | undefined {
  let isChanged = false;
  const shortened = (check: Unindexed<HealthCheck>): Unindexed<HealthCheck> => {
    const { status = check.status } = checks.get(check.node, check.checkId) ?? {};
    if (status === check.status || check.output.length <= SHORT_OUTPUT_LENGTH) return check;
    isChanged = true;
    return { ...check, output: check.output.slice(-SHORT_OUTPUT_LENGTH).replace(/^[\udc00-\udfff]/, '') };
  };
  let short = command;
  if (command.type === 'register') short = { ...command, checks: command.checks.map(shortened) };
  if (command.type === 'txn') {
    const operations = command.operations.map((one) =>
      one.kind === 'check' ? { ...one, check: shortened(one.check) } : one,
    );
    short = { ...command, operations };
  }
  return isChanged ? short : undefined;
}

function limitedBytes(tables: ReadTables, of: TableRow): number {
  const bytes = bytesOfRow(of);
  const ofStatus = isStatus(tables, of) ? bytes : of.table === 'checks' ? stateBytes(of.row) : 0;
  return bytes - Math.min(ofStatus, STATUS_BYTES);
}

/** An instance, a node or a proposal has at most one row of each of these sorts. */
function isStatus({ entries }: ReadTables, { table, row }: TableRow): boolean {
  if (table === 'checks')
    return overridingCheckOf(row.checkId)?.serviceId.toLowerCase() === row.serviceId.toLowerCase();
  if (table !== 'entries') return false;
  if (row.kind === WITHDRAWN_PROPOSAL) return entries.get(KEY_PROPOSAL, row.name) !== undefined;
  return row.kind.startsWith(OVERRIDE_KINDS);
}

/** Each update of a check copies the name and the tags of its instance. */
const stateOf = ({ status, output, serviceName, serviceTags }: HealthCheck) => ({
  status,
  output,
  serviceName,
  serviceTags,
});

const stateBytes = (check: HealthCheck): number =>
  Object.values(stateOf(check)).reduce((bytes: number, field) => bytes + bytesOf(field), 0);
