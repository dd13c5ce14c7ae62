import { DEFAULT_NAME, inPartition, isQualified, qualify } from '@tribune/tenancy';
import { TYPE } from '../wire/codes';
import { labelsOf, type Name } from '../wire/name';
import { resolveAddr } from './addr/addr';
import { soaRecord, type ResolveName, type ResolverContext } from './context';
import { resolveNode } from './node/node';
import { isReverseName, resolvePtr } from './ptr/ptr';
import {
  inDomains,
  isTenantLabel,
  parseServiceName,
  type DomainQuestion,
  type Locality,
  type Question,
} from './question';
import { onlyNamesBelow, resolvePlace } from './places';
import { queryName, resolveQuery } from './query/query';
import { isFound, isNameError, nameError, noData, type Resolution } from './resolution';
import { resolveGateways } from './service/gateways';
import { resolveConnect, resolveImported, resolveService } from './service/service';
import { resolveVirtual } from './virtual/virtual';
import { resolveZone } from './zone/zone';
import { localityOf, tenantIn } from './tenants';

/** From question to records. Reads memory only, so the same question may be asked again when something has arrived. */
export function resolve(question: Question, context: ResolverContext): Resolution {
  if (isReverseName(labelsOf(question.name))) return resolvePtr(question, context);
  return resolveAt(question.name, question.type, context, 0);
}

function resolveAt(name: Name, type: number, context: ResolverContext, depth: number): Resolution {
  const question = inDomains({ name, type }, context.domains);
  if (!question) return { kind: 'foreign' };
  if (type === TYPE.SOA || type === TYPE.NS) return resolveZone(question, context);
  const resolution = resolveKind(question, context, depth);
  const until = isNameError(resolution) ? context.refreshTenancy?.() : undefined;
  return until ? { kind: 'awaited', until } : resolution;
}

const KINDS: ReadonlySet<string> = new Set([
  'service',
  'connect',
  'node',
  'query',
  'addr',
  'ingress',
  'api-gateway',
  'virtual',
]);

/** The last label that names a kind splits the name: what is asked for before it, the datacenter behind it. */
function resolveKind(question: DomainQuestion, context: ResolverContext, depth: number): Resolution {
  const { labels } = question;
  // Resolvers would cache that the name does not exist.
  if (context.isTenancyUndecided?.() && labels.some(isTenantLabel)) return { kind: 'failed', reason: 'no catalog' };
  const refuse = (reason: string): Resolution => nameError(soaRecord(context, question.domain), reason);
  const resolveName = (name: Name, type: number, deeper: number): Resolution => resolveAt(name, type, context, deeper);
  let at = kindIndex(labels, context);
  let kind = labels[at];
  // RFC 2782 names do without `.service`: what follows the last label with an underscore is the datacenter.
  const underscored = labels.findLastIndex((label) => label.startsWith('_'));
  if (underscored > at) {
    if (question.type !== TYPE.SRV) return besideSrv(question, context, depth);
    [at, kind] = [underscored + 1, 'service'];
  }
  if (kind === undefined) return resolvePlace(question, labels, context);
  const front = labels.slice(0, at);
  const suffixes = labels.slice(KINDS.has(labels[at] ?? '') ? at + 1 : at);
  if (front.length === 0) return resolvePlace(question, suffixes, context);
  // The label tells an address, not a place: Consul answers it in any datacenter.
  if (kind === 'addr')
    return front.length === 1 ? resolveAddr(question, front[0]!, context) : refuse('an address must be one label');
  const locality = localityOf(kind, suffixes, context);
  if (!locality) return refuse('no such datacenter');
  const tenant = tenantIn(locality, context.ownTenant);
  if (!tenant || front.some(isMarked)) return refuse('no such tenant');
  const problem = problemOf(kind, locality, suffixes.length);
  if (problem !== undefined) return refuse(problem);
  const { samenessGroup } = locality;
  const here =
    tenant === context.tenant && samenessGroup === undefined ? context : { ...context, tenant, samenessGroup };
  // Virtual addresses mean something in their own datacenter only: a label without `dc` is the name of a peer, another datacenter ignored.
  if (kind === 'virtual') {
    const isBare =
      suffixes.length === 1 || (suffixes.length === 2 && suffixes[1] === locality.datacenter && suffixes[1] !== 'dc');
    const { peer = isBare ? suffixes.at(-1)! : '' } = locality;
    return resolveVirtual(question, { service: front.at(-1)!, port: front.at(-2) ?? '', peer }, here);
  }
  const { datacenter = context.datacenter, port = '', peer } = locality;
  if (peer !== undefined)
    return resolveImported(question, { ...parseServiceName(front)!, port, peer }, here, resolveName, depth);
  if (datacenter.toLowerCase() === context.datacenter.toLowerCase())
    return resolveIn(here, question, { kind, front, port }, resolveName, depth);
  if (samenessGroup !== undefined) return refuse('a sameness group has no other datacenter');
  const elsewhere = context.elsewhere(datacenter);
  if (elsewhere.kind !== 'known') return elsewhere;
  if (!elsewhere.value) return refuse('no such datacenter');
  const { catalog, preparedQuery, gatewayInstances } = elsewhere.value;
  const there = { ...here, catalog, preparedQuery, gatewayInstances, datacenter };
  return resolveIn(there, question, { kind, front, port }, resolveName, depth);
}

/** A tenant can be called like a kind of name, as in `web.service.ingress.ns`. */
function kindIndex(labels: readonly string[], { hasTenants }: ResolverContext): number {
  const last = labels.findLastIndex((label) => KINDS.has(label));
  if (!hasTenants || !isTenantLabel(labels[last + 1])) return last;
  const earlier = labels.findLastIndex((label, at) => KINDS.has(label) && !isTenantLabel(labels[at + 1]));
  return earlier < 0 ? last : earlier;
}

/** Such a label would pose as a stored name of another tenant, also behind the underscore of RFC 2782. */
const isMarked = (label: string): boolean => isQualified(label) || isQualified(label.slice(1));

/** Says why a kind of name cannot be followed by these labels. */
function problemOf(
  kind: string,
  { peer, datacenter, namespace, samenessGroup }: Locality,
  labelCount: number,
): string | undefined {
  if (samenessGroup !== undefined && (kind !== 'service' || peer !== undefined))
    return 'a sameness group has names of services only';
  if (kind === 'virtual') return undefined;
  if (peer !== undefined && (kind !== 'service' || datacenter !== undefined))
    return 'a peer has names of services only';
  if (kind === 'query' && labelCount > 1) return 'only a datacenter may follow the kind of name';
  return kind === 'node' && (namespace ?? DEFAULT_NAME) !== DEFAULT_NAME ? 'nodes have no namespace' : undefined;
}

/** Other types at a name that has only SRV records, if it exists. */
function besideSrv(question: DomainQuestion, context: ResolverContext, depth: number): Resolution {
  const srv = resolveKind({ ...question, type: TYPE.SRV }, context, depth);
  return isFound(srv) ? noData(soaRecord(context, question.domain), 'no record of this type', undefined) : srv;
}

/** What is asked for in a datacenter. */
interface Wanted {
  readonly kind: string;
  /** The labels before the kind, at least one. */
  readonly front: readonly string[];
  readonly port: string;
}

function resolveIn(
  context: ResolverContext,
  question: DomainQuestion,
  wanted: Wanted,
  resolveName: ResolveName,
  depth: number,
): Resolution {
  const resolution = resolveWanted(context, question, wanted, resolveName, depth);
  if (!isNameError(resolution)) return resolution;
  // `_tcp.service` is between `service` and `_web._tcp.service`.
  const isBetween = wanted.front.length === 1 && wanted.front[0]!.startsWith('_');
  if (isBetween) return onlyNamesBelow(question, context);
  // The name may exist by now, and after NXDOMAIN a resolver would ask no other gateway.
  return context.catalog.isCutOff ? { kind: 'failed', reason: 'no catalog' } : resolution;
}

function resolveWanted(
  context: ResolverContext,
  question: DomainQuestion,
  { kind, front, port }: Wanted,
  resolveName: ResolveName,
  depth: number,
): Resolution {
  switch (kind) {
    case 'node':
      return resolveNode(question, inPartition(context.tenant.partition, front.join('.')), context, resolveName, depth);
    case 'query':
      return resolveQuery(question, queryName(front), context, resolveName, depth);
    case 'ingress':
    case 'api-gateway':
      return resolveGateways(
        question,
        { kind, service: qualify(context.tenant, front.at(-1)!), port: front.at(-2) ?? '' },
        context,
        resolveName,
        depth,
      );
    case 'connect':
      return resolveConnect(question, front.at(-1)!, context, resolveName, depth);
    default:
      return resolveService(question, { ...parseServiceName(front)!, port }, context, resolveName, depth);
  }
}
