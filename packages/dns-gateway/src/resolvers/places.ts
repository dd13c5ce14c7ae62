import { soaRecord, type ResolverContext } from './context';
import { isLocalityLabel, parseLocality, type DomainQuestion } from './question';
import { nameError, noData, type Resolution } from './resolution';
import { prefersNamespace } from './tenants';

/**
 * What names end with, asked for itself: the domain, `dc1`, `east.peer`, `peer`. It has no records, but it exists, as there are names below it
 * (RFC 8020, section 2): resolvers that ask label by label stop where a name does not exist.
 */
export function resolvePlace(
  question: DomainQuestion,
  labels: readonly string[],
  context: ResolverContext,
): Resolution {
  const soa = soaRecord(context, question.domain);
  const isHalfPair = labels.length % 2 === 1 && isLocalityLabel(labels[0]!, context.hasTenants);
  const locality = parseLocality(isHalfPair ? labels.slice(1) : labels, context.hasTenants);
  if (!locality) return nameError(soa, 'unknown kind of name');
  const { datacenter } = locality;
  const mayBeNamespace = labels.length === 1 && prefersNamespace(context);
  if (datacenter !== undefined && !mayBeNamespace && datacenter !== context.ownDatacenter.toLowerCase()) {
    const exists = context.hasDatacenter(datacenter);
    if (exists.kind !== 'known') return exists;
    if (!exists.value) return nameError(soa, 'neither a kind of name nor a datacenter');
  }
  return onlyNamesBelow(question, context);
}

export const onlyNamesBelow = (question: DomainQuestion, context: ResolverContext): Resolution =>
  noData(soaRecord(context, question.domain), 'only names below this one', undefined);
