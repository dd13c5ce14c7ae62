/** Registering a check that servers run does not replace its last result, just as at an agent. */
import { isDeepStrictEqual } from 'node:util';
import {
  CONSUL_SERVICE_NAME,
  EXTERNAL_CHECKS_TAG,
  externalDefinitionFrom,
  externalNodeMeta,
  isLeasedNode,
  SERF_HEALTH_CHECK_ID,
  type HealthCheck,
  type Unindexed,
} from '@tribune/model';
import {
  encodeCommand,
  metaTest,
  registeredCheck,
  type Meta,
  type ReadTables,
  type RegisterCommand,
} from '@tribune/state-store';
import { isRun } from './leased-rows';
import type { Write } from './write';

type Check = Unindexed<HealthCheck>;

/**
 * Returns an admitted write as it enters the log.
 * @param nodeMeta `external_checks.node_meta`
 */
export function withKeptResults(write: Write, tables: ReadTables, nodeMeta?: Meta): Uint8Array {
  if (write.kind !== 'register') return write.bytes;
  const command = write.command as RegisterCommand;
  if (!command.checks.some(isRun)) return write.bytes;
  if (!isLeasedNode(command.node.node) && !isCheckedByServers(command, tables, nodeMeta)) return write.bytes;
  const checks = command.checks.map((check) => withResult(check, command, tables));
  return checks.every((check, at) => check === command.checks[at])
    ? write.bytes
    : encodeCommand({ ...command, checks });
}

function withResult(check: Check, { service }: RegisterCommand, tables: ReadTables): Check {
  const before = registeredCheck(tables, check.node, check.checkId);
  if (!before || !isRun(before) || !isRun(check) || before.serviceId !== check.serviceId) return check;
  const kept = { ...check, status: before.status, output: before.output };
  if (!isLeasedNode(check.node)) return typeof externalDefinitionFrom(check.definition) === 'object' ? kept : check;
  if (!service?.lease) return check;
  // The state machine keeps the result of an unchanged check without a status, and also knows the results that are still in the log.
  const isSame = isDeepStrictEqual(before.definition, check.definition) && before.type === check.type;
  if (!isSame) return kept;
  return check.status === '' ? check : { ...check, status: '' };
}

/** For any other node, a registration is how a program reports a status. */
function isCheckedByServers({ node, skipNodeUpdate }: RegisterCommand, tables: ReadTables, nodeMeta?: Meta): boolean {
  const meta = skipNodeUpdate ? tables.nodes.get(node.node)?.meta : node.meta;
  const isExternal = metaTest(externalNodeMeta(nodeMeta))(meta) && !tables.checks.get(node.node, SERF_HEALTH_CHECK_ID);
  return isExternal && hasExternalChecks(tables);
}

const hasExternalChecks = ({ services }: ReadTables): boolean =>
  services.named(CONSUL_SERVICE_NAME).some(({ meta }) => meta?.[EXTERNAL_CHECKS_TAG] === 'true');
