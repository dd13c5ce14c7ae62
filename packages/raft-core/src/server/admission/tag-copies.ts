/**
 * Each check repeats the tags of its instance. In memory they share one list, but every response, feed and snapshot has all the
 * copies, so a short registration could make all of those huge.
 */
import { COPIED_TAG_BYTES_MAX, type HealthCheck, type ServiceInstance } from '@tribune/model';
import { bytesOf, type Command, type ReadTables } from '@tribune/state-store';
import { localName, type StoredName } from '@tribune/tenancy';
import { invalid, type Finding, type Write } from './write';

type Check = Pick<HealthCheck, 'node' | 'checkId' | 'serviceId'>;
type Tagged = Pick<ServiceInstance, 'node' | 'id' | 'tags'>;

interface Change {
  readonly node: StoredName;
  readonly id: StoredName;
  /** The write sets them. */
  tags?: Tagged['tags'];
  newChecks: number;
}

/** An instance that is above the limit already can still report its health, and shrink. */
export function tagCopiesRefusal(write: Write, tables: ReadTables): Finding {
  if (write.kind !== 'register' && write.kind !== 'txn') return undefined;
  let added = 0;
  for (const { node, id, tags, newChecks } of changesOf(write.command, tables)) {
    const storedBytes = bytesOf(tables.services.get(node, id)?.tags);
    const tagBytes = tags === undefined ? storedBytes : bytesOf(tags);
    if (tagBytes === 0 || (newChecks === 0 && tagBytes <= storedBytes)) continue;
    const checks = tables.checks.ofInstance(node, id).length + newChecks;
    added += newChecks * tagBytes;
    if (Math.max(added, checks * tagBytes) > COPIED_TAG_BYTES_MAX)
      return invalid(
        `too many tags and checks: each check repeats the tags of its instance, and with ${JSON.stringify(localName(id))} ` +
          `these copies exceed ${COPIED_TAG_BYTES_MAX} bytes`,
      );
  }
  return undefined;
}

function changesOf(command: Command, tables: ReadTables): Iterable<Change> {
  const changes = new Map<string, Change>();
  const changeOf = (node: StoredName, id: StoredName): Change => {
    const key = `${node}\0${id}`.toLowerCase();
    if (!changes.has(key)) changes.set(key, { node, id, newChecks: 0 });
    return changes.get(key)!;
  };
  const { instances, checks } = rowsOf(command);
  for (const { node, id, tags } of instances) changeOf(node, id).tags = tags;
  for (const { node, checkId, serviceId } of checks)
    if (serviceId !== '' && tables.checks.get(node, checkId)?.serviceId !== serviceId)
      changeOf(node, serviceId).newChecks++;
  return changes.values();
}

function rowsOf(command: Command): { readonly instances: readonly Tagged[]; readonly checks: readonly Check[] } {
  if (command.type === 'register') {
    const { node, service, checks } = command;
    return { instances: service ? [{ node: node.node, id: service.id, tags: service.tags }] : [], checks };
  }
  const operations = command.type === 'txn' ? command.operations : [];
  const written = operations.filter((one) => 'verb' in one && (one.verb === 'set' || one.verb === 'cas'));
  return {
    instances: written.flatMap((one) => (one.kind === 'service' ? [{ ...one.service, node: one.node }] : [])),
    checks: written.flatMap((one) => (one.kind === 'check' ? [one.check] : [])),
  };
}
