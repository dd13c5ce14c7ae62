import type { StoredName } from '@tribune/tenancy';
import type { Entries } from '../entries';
import type { Kind } from '../kind';
import { isSameName, nameKey } from '../name';
import { serviceResolver } from '../kinds/service-resolver';
import { serviceRouter } from '../kinds/service-router';
import { serviceSplitter } from '../kinds/service-splitter';
import { compileChain } from './compile';

/** Kinds that send the requests for one service to another one. */
export const ROUTING_KINDS: readonly Kind[] = [serviceRouter, serviceSplitter, serviceResolver];

/** The service, and all whose entries mention it, also by way of others. Their chains may lead to it. */
export function servicesLinkedTo(service: StoredName, entries: Entries): readonly StoredName[] {
  const mentioned = new Map<string, StoredName[]>();
  for (const kind of ROUTING_KINDS)
    for (const entry of entries.ofKind(kind))
      for (const name of kind.relatedServices!(entry).map(nameKey)) {
        const by = mentioned.get(name);
        if (by) by.push(entry.Name);
        else mentioned.set(name, [entry.Name]);
      }
  // A map can grow while it is read.
  const found = new Map([[nameKey(service), service]]);
  for (const key of found.keys())
    for (const by of mentioned.get(key) ?? []) if (!found.has(nameKey(by))) found.set(nameKey(by), by);
  return [...found.values()];
}

/** Whether requests for `name` can reach instances of `service`. */
export function leadsTo(name: StoredName, service: string, datacenter: string, entries: Entries): boolean {
  const { targets } = compileChain({ service: name, datacenter, trustDomain: 'consul', ignoresGroups: true }, entries);
  return [...targets.values()].some((target) => isSameName(target.service, service) && target.peer === '');
}
