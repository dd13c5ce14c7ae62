import { TYPE } from '../wire/codes';
import { labelsOf, type Name } from '../wire/name';
import { resolveAddr } from './addr/addr';
import { soaRecord, type ResolveName, type ResolverContext } from './context';
import { resolveNode } from './node/node';
import { isReverseName, resolvePtr } from './ptr/ptr';
import { inDomains, parseLocality, parseServiceName, type DomainQuestion, type Question } from './question';
import { onlyNamesBelow, resolvePlace } from './places';
import { queryName, resolveQuery } from './query/query';
import { isFound, isNameError, nameError, noData, type Resolution } from './resolution';
import { resolveGateways } from './service/gateways';
import { resolveConnect, resolveImported, resolveService } from './service/service';
import { resolveVirtual } from './virtual/virtual';
import { resolveZone } from './zone/zone';

/** From question to records. Reads memory only, so the same question may be asked again when something has arrived. */
export function resolve(question: Question, context: ResolverContext): Resolution {
  if (isReverseName(labelsOf(question.name))) return resolvePtr(question, context);
  return resolveAt(question.name, question.type, context, 0);
}

function resolveAt(name: Name, type: number, context: ResolverContext, depth: number): Resolution {
  const question = inDomains({ name, type }, context.domains);
  if (!question) return { kind: 'foreign' };
  if (type === TYPE.SOA || type === TYPE.NS) return resolveZone(question, context);
  return resolveKind(question, context, depth);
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
  const refuse = (reason: string): Resolution => nameError(soaRecord(context, question.domain), reason);
  const resolveName = (name: Name, type: number, deeper: number): Resolution => resolveAt(name, type, context, deeper);
  let at = labels.findLastIndex((label) => KINDS.has(label));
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
  const locality = parseLocality(suffixes);
  if (!locality) return refuse('no such datacenter');
  // Virtual addresses mean something in their own datacenter only: a single label is the name of a peer, another datacenter ignored.
  if (kind === 'virtual') {
    const { peer = suffixes.length === 1 ? suffixes[0]! : '' } = locality;
    return resolveVirtual(question, { service: front.at(-1)!, port: front.at(-2) ?? '', peer }, context);
  }
  const { datacenter = context.datacenter, port = '', peer } = locality;
  if (peer !== undefined) {
    if (kind !== 'service' || locality.datacenter !== undefined) return refuse('a peer has names of services only');
    return resolveImported(question, { ...parseServiceName(front)!, port, peer }, context, resolveName, depth);
  }
  if (kind === 'query' && suffixes.length > 1) return refuse('only a datacenter may follow the kind of name');
  if (datacenter.toLowerCase() === context.datacenter.toLowerCase())
    return resolveIn(context, question, { kind, front, port }, resolveName, depth);
  const elsewhere = context.elsewhere(datacenter);
  if (elsewhere.kind !== 'known') return elsewhere;
  if (!elsewhere.value) return refuse('no such datacenter');
  const { catalog, preparedQuery, gatewayInstances } = elsewhere.value;
  const there = { ...context, catalog, preparedQuery, gatewayInstances, datacenter };
  return resolveIn(there, question, { kind, front, port }, resolveName, depth);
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
  // `_tcp.service` is between `service` and `_web._tcp.service`.
  const isBetween = wanted.front.length === 1 && wanted.front[0]!.startsWith('_');
  return isBetween && isNameError(resolution) ? onlyNamesBelow(question, context) : resolution;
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
      return resolveNode(question, front.join('.'), context, resolveName, depth);
    case 'query':
      return resolveQuery(question, queryName(front), context, resolveName, depth);
    case 'ingress':
    case 'api-gateway':
      return resolveGateways(
        question,
        { kind, service: front.at(-1)!, port: front.at(-2) ?? '' },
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
