import { healthy, isAnswered, withTag, type CheckServiceNode } from '@tribune/model';
import { qualify } from '@tribune/tenancy';
import type { Lookup, Source } from '../../catalog/catalog-reader';
import { serviceTtl } from '../../options';
import { TYPE } from '../../wire/codes';
import { soaRecord, type ResolveName, type ResolverContext, type SharedQuery } from '../context';
import type { DomainQuestion, ServiceLookup } from '../question';
import { onlyNamesBelow } from '../places';
import { nameError, type Resolution } from '../resolution';
import { nearestFirst } from './nearest-first';
import { answerOf, portOf, type InstanceQuestion } from './instance-records';

/**
 * `[<tag>.]<service>.service`: find the instances, keep those that are well, make records of them.
 *
 *     name unknown, no instance with the tag, none well   NXDOMAIN: clients then try their next search domain
 *     instances, but none with an address of this family  NODATA
 */
export function resolveService(
  question: DomainQuestion,
  { service, tag, port }: ServiceLookup & { readonly port: string },
  context: ResolverContext,
  resolveName: ResolveName,
  depth: number,
): Resolution {
  const name = qualify(context.tenant, service);
  const asked = { question, port, context, resolveName, depth };
  return isShared(context)
    ? resolveShared({ service: name }, tag, asked)
    : answerWith(context.catalog.instances(name), service, tag, asked);
}

/** `<service>.connect`: the proxies, Connect-native instances and terminating gateways of the service. */
export function resolveConnect(
  question: DomainQuestion,
  service: string,
  context: ResolverContext,
  resolveName: ResolveName,
  depth: number,
): Resolution {
  const name = qualify(context.tenant, service);
  const asked = { question, port: '', context, resolveName, depth };
  if (isShared(context)) return resolveShared({ service: name, connect: true }, '', asked);
  return answerWith(context.catalog.connectInstances(name), service, '', asked);
}

/** Whether exports decide about the answer. */
const isShared = ({ tenant, ownTenant, samenessGroup, datacenter, ownDatacenter }: ResolverContext): boolean =>
  samenessGroup !== undefined || (tenant.partition !== ownTenant.partition && datacenter === ownDatacenter);

/** Answers with what another partition exports to the own one, or with the first member of a sameness group that has healthy instances. */
function resolveShared(wanted: SharedQuery, tag: string, asked: Omit<InstanceQuestion, 'ttl'>): Resolution {
  const { samenessGroup, ownTenant, settings, sharedInstances } = asked.context;
  const ofGroup = samenessGroup && { samenessGroup, tags: tag === '' ? [] : [tag], passingOnly: settings.onlyPassing };
  const query: SharedQuery = { ...wanted, ...ofGroup, exportedTo: ownTenant.partition };
  const lookup = sharedInstances(JSON.stringify(query));
  if (lookup.kind !== 'known') return lookup;
  // An export does not include the names of the nodes.
  return answerFrom(lookup.value, wanted.service, tag, {
    ...asked,
    context: { ...asked.context, hasNodeNames: false },
  });
}

/** `[<tag>.]<service>.service.<name>.peer`: what the peered cluster with this name exports. */
export function resolveImported(
  question: DomainQuestion,
  { service, tag, port, peer }: ServiceLookup & { readonly port: string; readonly peer: string },
  context: ResolverContext,
  resolveName: ResolveName,
  depth: number,
): Resolution {
  const lookup = context.importedInstances(`${peer}/${qualify(context.tenant, service)}`);
  if (lookup.kind !== 'known') return lookup;
  // Its nodes have no names in this cluster.
  const there = { ...context, hasNodeNames: false };
  return answerFrom(lookup.value, service, tag, { question, port, context: there, resolveName, depth });
}

function answerWith(
  lookup: Lookup<readonly CheckServiceNode[] | undefined>,
  service: string,
  tag: string,
  asked: Omit<InstanceQuestion, 'ttl'>,
): Resolution {
  if (lookup.kind === 'awaited') return lookup;
  if (lookup.kind === 'unreachable') return { kind: 'failed', reason: 'no catalog' };
  if (!lookup.value) return nameError(soaRecord(asked.context, asked.question.domain), 'no such service');
  return answerFrom(lookup.value, service, tag, asked, lookup.sources);
}

function answerFrom(
  instances: readonly CheckServiceNode[],
  service: string,
  tag: string,
  asked: Omit<InstanceQuestion, 'ttl'>,
  sources?: readonly Source[],
): Resolution {
  const { question, context } = asked;
  const soa = soaRecord(context, question.domain);
  const tagged = withTag(instances, tag);
  if (tagged.length === 0 && tag !== '' && hasTagBelow(instances, tag)) return onlyNamesBelow(question, context);
  if (tagged.length === 0) return nameError(soa, tag === '' ? 'no instance' : 'no instance with this tag');
  const well = healthy(tagged, context.settings.onlyPassing);
  if (well.length === 0) return nameError(soa, 'no healthy instance');

  if (question.type === TYPE.SRV && well.some((instance) => portOf(instance, asked.port) === undefined))
    return nameError(soa, 'an instance has no port of this name');
  const { locality, onlyPassing } = context.settings;
  const whole = { ...asked, ttl: serviceTtl(context.settings, service) };
  if (!locality || well.length < 2) return answerOf(well, whole, sources);
  const isWell = (instance: CheckServiceNode): boolean => isAnswered(instance, onlyPassing);
  const { instances: sorted, rankOf, isFixed } = nearestFirst(tagged, isWell, locality, context.random);
  return answerOf(sorted, { ...whole, rankOf }, isFixed ? sources : undefined);
}

/** A tag may have dots: `master.db.service` is above `v1.master.db.service`. */
const hasTagBelow = (instances: readonly CheckServiceNode[], tag: string): boolean =>
  instances.some(({ service }) => service.tags?.some((one) => one.toLowerCase().endsWith(`.${tag.toLowerCase()}`)));
