import { quoteGo } from '@tribune/http-api';
import { indexedNode } from '@tribune/model';
import type { ReadTables } from '../tables/tables';
import type { Transaction } from '../transaction/transaction';
import { ensureCheck, removeCheck } from './check';
import type { DeregisterCommand, RegisterCommand } from './command';
import { ensureNode, sameName } from './node';
import { endRelease, isHeldByAnother, replaceLeasedChecks } from './lease';
import type { Outcome } from './outcome';
import { removeInstance, removeNode } from './removal';
import { sameRow } from './same-row';
import { ensureService } from './service';

/** Registers node, service and checks together or not at all. Equal rows keep their index. */
export function applyRegister(txn: Transaction, command: RegisterCommand): Outcome {
  if (isHeldByAnother(txn, command)) return { kind: 'done', ok: false };
  endRelease(txn, command);
  const message = registerNode(txn, command) ?? registerService(txn, command) ?? registerChecks(txn, command);
  return message === undefined ? { kind: 'done', ok: true } : { kind: 'error', message };
}

function registerNode(txn: Transaction, command: RegisterCommand): string | undefined {
  return changesNode(txn.read, command) ? prefixed('failed inserting node', ensureNode(txn, command.node)) : undefined;
}

/** Whether a registration writes the row of its node. */
export function changesNode(
  { nodes }: Pick<ReadTables, 'nodes'>,
  { node, skipNodeUpdate }: Pick<RegisterCommand, 'node' | 'skipNodeUpdate'>,
): boolean {
  const existing = nodes.get(node.node);
  return !existing || !(skipNodeUpdate || sameRow(existing, indexedNode(node, existing)));
}

function registerService(txn: Transaction, { node, service }: RegisterCommand): string | undefined {
  if (!service) return undefined;
  return prefixed('failed inserting service', ensureService(txn, { ...service, node: node.node }));
}

function registerChecks(txn: Transaction, command: RegisterCommand): string | undefined {
  const { node } = command;
  for (const check of replaceLeasedChecks(txn, command)) {
    if (!sameName(check.node, node.node)) {
      return `Node '${check.node}' for check '${check.checkId}' doesn't match register request node '${node.node}'`;
    }
    if (check.serviceId !== '' && !txn.read.services.get(check.node, check.serviceId)) {
      return `Unknown service ID '${check.serviceId}' for check ID '${check.checkId}'`;
    }
    const message = ensureCheck(txn, check);
    if (message) return `failed inserting check on node ${quoteGo(check.node)}: ${message}`;
  }
  return undefined;
}

function prefixed(what: string, message: string | undefined): string | undefined {
  return message === undefined ? undefined : `${what}: ${message}`;
}

/** A service id wins over a check id, as in Consul. Removing what is not there succeeds. */
export function applyDeregister(txn: Transaction, command: DeregisterCommand): Outcome {
  const { node, serviceId, checkId } = command;
  if (serviceId) removeInstance(txn, node, serviceId, command);
  else if (checkId) removeCheck(txn, node, checkId);
  else removeNode(txn, node, command);
  return { kind: 'done', ok: true };
}
