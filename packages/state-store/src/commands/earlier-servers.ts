import type { HealthCheck, Node, ServiceInstance } from '@tribune/model';
import { decodeCommand, encodeCommand } from '../encoding/command-codec';
import type { Command, TxnOperation, Unindexed } from './command';

type ServiceFields = Partial<Pick<ServiceInstance, 'ports' | 'socketPath' | 'locality'>>;

const ADDED: ReadonlySet<Command['type']> = new Set(['entry-set', 'entry-delete', 'override', 'lease-end', 'batch']);

/**
 * The command without the fields that servers before `1.22` drop. While one of them applies the log, all servers must
 * store the same rows: otherwise a snapshot that it creates differs permanently from the others' state. Undefined for a
 * command that they do not know: they would stop.
 */
export function forEarlierServers(bytes: Uint8Array, command = decodeCommand(bytes)): Uint8Array | undefined {
  if (ADDED.has(command.type)) return undefined;
  if (command.type === 'deregister') return encodeCommand({ ...command, lasts: undefined });
  if (command.type === 'txn')
    return encodeCommand({ ...command, operations: command.operations.map(operationWithout) });
  if (command.type !== 'register') return bytes;
  const { node, service, checks } = command;
  // Without its lease, the instance would stay for ever.
  if (service?.lease) return undefined;
  return encodeCommand({
    ...command,
    node: nodeWithout(node),
    ...(service && { service: serviceWithout(service) }),
    checks: checks.map(checkWithout),
  });
}

function operationWithout(operation: TxnOperation): TxnOperation {
  switch (operation.kind) {
    case 'node':
      return { ...operation, node: nodeWithout(operation.node), lasts: undefined };
    case 'service':
      return { ...operation, service: serviceWithout(operation.service), lasts: undefined };
    case 'check':
      return { ...operation, check: checkWithout(operation.check) };
    default:
      return operation;
  }
}

const nodeWithout = ({ locality: _, ...node }: Unindexed<Node>): Unindexed<Node> => node;

const serviceWithout = <Service extends ServiceFields>(service: Service): Service => {
  const { ports: _ports, socketPath: _path, locality: _locality, ...known } = service;
  return known as Service;
};

const checkWithout = (check: Unindexed<HealthCheck>): Unindexed<HealthCheck> => {
  const { interval: _interval, timeout: _timeout, exposedPort: _port, ...known } = check;
  return known;
};
