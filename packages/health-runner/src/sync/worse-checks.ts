import { isMaintenance, type HealthCheck } from '@tribune/model';
import { registeredCheck, type Command, type ReadTables, type RegisterCommand } from '@tribune/state-store';

/**
 * What the agent's own token may write of a registration that was refused: checks in the catalog that are not passing any more.
 * Nothing else of them changes. Otherwise a service that has died would stay healthy when its token was deleted before.
 */
export const worseChecks = (command: Command, tables: ReadTables): RegisterCommand | undefined =>
  onlyStates(command, tables, ({ status }) => status !== 'passing');

/**
 * Returns the same for a service that the agent's token may not read, such as one in another namespace.
 * The servers accept these checks only if they have them, and if nothing but their status and output changes.
 */
export function hiddenWorseChecks(command: Command, tables: ReadTables): RegisterCommand | undefined {
  if (command.type !== 'register' || !tables.nodes.get(command.node.node)) return undefined;
  const checks = command.checks.filter(
    ({ node, serviceId, status }) => status !== 'passing' && serviceId !== '' && !tables.services.get(node, serviceId),
  );
  return checks.length === 0 ? undefined : { type: 'register', node: command.node, skipNodeUpdate: true, checks };
}

/** What a quota still accepts of a registration that it has refused: the new status of checks in the catalog, and maintenance. */
export function changedHealth(command: Command, tables: ReadTables): RegisterCommand | undefined {
  if (command.type !== 'register') return undefined;
  const { type, node } = command;
  const isNewMaintenance = (check: Check): boolean =>
    isMaintenance(check) &&
    !registeredCheck(tables, check.node, check.checkId) &&
    !!tables.services.get(check.node, check.serviceId);
  const changed = onlyStates(command, tables, (check, known) => check.status !== known.status)?.checks ?? [];
  const checks = [...changed, ...command.checks.filter(isNewMaintenance)];
  return checks.length === 0 ? undefined : { type, node, skipNodeUpdate: true, checks };
}

type Check = RegisterCommand['checks'][number];

function onlyStates(
  command: Command,
  tables: ReadTables,
  isWanted: (check: Check, known: HealthCheck) => boolean,
): RegisterCommand | undefined {
  if (command.type !== 'register') return undefined;
  const checks = command.checks.flatMap((check) => {
    const known = registeredCheck(tables, check.node, check.checkId);
    return known && isWanted(check, known)
      ? [{ ...withoutIndexes(known), status: check.status, output: check.output }]
      : [];
  });
  if (checks.length === 0) return undefined;
  const { type, node } = command;
  return { type, node, skipNodeUpdate: true, checks };
}

function withoutIndexes({ createIndex: _created, modifyIndex: _modified, ...row }: HealthCheck) {
  return row;
}
