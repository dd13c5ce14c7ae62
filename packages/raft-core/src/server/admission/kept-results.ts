/** Registering a check that servers run does not replace its last result, just as at an agent. */
import { isDeepStrictEqual } from 'node:util';
import {
  CONSUL_SERVICE_NAME,
  EXTERNAL_CHECKS_TAG,
  isLeasedNode,
  type HealthCheck,
  type Unindexed,
} from '@tribune/model';
import { encodeCommand, registeredCheck, type ReadTables, type RegisterCommand } from '@tribune/state-store';
import { isRun } from './leased-rows';
import type { Write } from './write';

type Check = Unindexed<HealthCheck>;

/** Returns an admitted write as it enters the log. */
export function withKeptResults(write: Write, tables: ReadTables): Uint8Array {
  if (write.kind !== 'register') return write.bytes;
  const command = write.command as RegisterCommand;
  if (!command.checks.some(isRun)) return write.bytes;
  const checks = command.checks.map((check) => withResult(check, command, tables));
  return checks.every((check, at) => check === command.checks[at])
    ? write.bytes
    : encodeCommand({ ...command, checks });
}

function withResult(check: Check, { service }: RegisterCommand, tables: ReadTables): Check {
  const before = registeredCheck(tables, check.node, check.checkId);
  if (!before || !isRun(before) || !isRun(check) || before.serviceId !== check.serviceId) return check;
  const kept = { ...check, status: before.status, output: before.output };
  // Other programs report the status of external nodes with a registration, so one that names a status counts.
  if (!isLeasedNode(check.node)) return check.status === '' && hasExternalChecks(tables) ? kept : check;
  if (!service?.lease) return check;
  // The state machine keeps the result of an unchanged check without a status, and also knows the results that are still in the log.
  const isSame = isDeepStrictEqual(before.definition, check.definition) && before.type === check.type;
  if (!isSame) return kept;
  return check.status === '' ? check : { ...check, status: '' };
}

const hasExternalChecks = ({ services }: ReadTables): boolean =>
  services.named(CONSUL_SERVICE_NAME).some(({ meta }) => meta?.[EXTERNAL_CHECKS_TAG] === 'true');
