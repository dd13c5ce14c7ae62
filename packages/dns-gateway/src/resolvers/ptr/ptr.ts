import { TYPE } from '../../wire/codes';
import { addressFromReverse } from '../../wire/ip-address';
import { labelsOf, type Name } from '../../wire/name';
import { nameInDomain, nodeName, soaRecord, type ResolverContext } from '../context';
import type { Question } from '../question';
import { found, nameError, noData, type Resolution } from '../resolution';
import { serviceLabels } from '../tenants';

/**
 * Names below `in-addr.arpa` and `ip6.arpa`: the node with this address, otherwise the service with it.
 * Other addresses go to the recursors, or are NXDOMAIN.
 */
export function resolvePtr(question: Question, context: ResolverContext): Resolution {
  const target = targetOf(question.name, context);
  if (target.kind === 'awaited' || target.kind === 'failed') return target;
  const domain = context.domains[0]!;
  if (target.kind === 'unknown') {
    if (context.settings.recursors.length > 0) return { kind: 'foreign' };
    const soa = soaRecord(context, domain);
    if (isPartOfAddress(labelsOf(question.name))) return noData(soa, 'only names below this one', undefined);
    return nameError(soa, 'no node or service with this address');
  }
  const record = { owner: question.name, ttl: 0, data: { type: TYPE.PTR, target: target.name } };
  const authority = question.type === TYPE.SOA ? [soaRecord(context, domain)] : [];
  return found([{ answer: record, additional: [] }], undefined, { authority });
}

/** True for names that {@link resolvePtr} answers. */
export function isReverseName(labels: readonly string[]): boolean {
  return labels.at(-1)?.toLowerCase() === 'arpa';
}

/** `10.in-addr.arpa`: there may be addresses below. */
function isPartOfAddress(labels: readonly string[]): boolean {
  const family = labels.at(-2)?.toLowerCase();
  return labels.length < (family === 'in-addr' ? 6 : family === 'ip6' ? 34 : 2);
}

type Target =
  | { readonly kind: 'known'; readonly name: Name }
  | { readonly kind: 'unknown' }
  | { readonly kind: 'awaited'; readonly until: Promise<unknown> }
  | { readonly kind: 'failed'; readonly reason: string };

function targetOf(reverse: Name, context: ResolverContext): Target {
  const address = addressFromReverse(labelsOf(reverse));
  if (!address) return { kind: 'unknown' };
  const domain = context.domains[0]!;
  const node = context.catalog.nodeWithAddress(address);
  if (node.kind === 'awaited') return node;
  if (node.kind === 'unreachable') return { kind: 'failed', reason: 'no catalog' };
  const nodeTarget = node.value && nodeName(node.value, context, domain);
  if (nodeTarget) return { kind: 'known', name: nodeTarget };

  const service = context.serviceWithAddress(address);
  if (service.kind !== 'known') return service;
  const name = service.value && nameInDomain(serviceLabels(service.value, context), domain);
  return name ? { kind: 'known', name } : { kind: 'unknown' };
}
