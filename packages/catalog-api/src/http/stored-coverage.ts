/** These functions tell which nodes, instances and checks the response to a request has, so that it can be compared with other answers. */
import { asksForPeer } from '@tribune/http-api';
import type { Topic } from '@tribune/protocol';
import { placeOf, type Question } from '@tribune/replica';
import { topicKey } from '@tribune/state-store';
import { inPartition, qualify } from '@tribune/tenancy';
import type { Call } from './call';
import { filterOf } from './stored-filter';

export const NOT_IN_KEY: ReadonlySet<string> = new Set(['index', 'wait', 'token', 'stale', 'max_stale', 'cached']);
/** With any other parameter, nothing tells which instances a response lacks. */
const HIDE_NOTHING: ReadonlySet<string> = new Set([
  ...NOT_IN_KEY,
  'consistent',
  'pretty',
  'dc',
  'ns',
  'partition',
  'near',
  'peer',
  'passing',
]);
const LISTS_ALL = /^\/v1\/(catalog\/(node|node-services|service)|health\/service)\/$/;
const OF_SERVICE = /^\/v1\/(catalog|health)\/(service|connect|ingress|checks)\/$/;
const OF_NODE = /^\/v1\/(catalog|health)\/node(-services)?\/$/;
const OF_CATALOG = /^\/v1\/(catalog\/(nodes|services)|health\/state\/)$/;
const OF_PROXIES = /\/(connect|ingress)\/$/;
const OF_CHECKS = /^\/v1\/health\/(checks|node|state)\/$/;

function subjectOf({ route, tail, tenant }: Call): Topic | undefined {
  if (OF_SERVICE.test(route)) return { kind: 'service', service: qualify(tenant, tail) };
  if (OF_NODE.test(route)) return { kind: 'node', node: inPartition(tenant.partition, tail) };
  return OF_CATALOG.test(route) ? { kind: 'catalog' } : undefined;
}

/** The index of other responses also rises with what they do not show. A list of services has nothing else to be compared by. */
function indexNameOf({ path, query, tenant }: Call, subject: Topic | undefined): string | undefined {
  if (path === '/v1/catalog/services') return qualify(tenant, path + query.canonical(HIDE_NOTHING));
  return subject?.kind === 'service' && !query.has('merge-central-config') ? topicKey(subject) : undefined;
}

function listingOf(call: Call, topic: Topic, place: string | undefined): Question['listing'] {
  const { query, topics, caller } = call;
  const [isPassing, isFiltered] = [query.has('passing'), query.canonical(HIDE_NOTHING) !== ''];
  if (isFiltered || caller.isTenantUnknown || (place === undefined && (!topics || isPassing))) return undefined;
  return { topic, ...(topic.kind === 'node' ? { namespace: call.tenant.namespace } : { isPassing }) };
}

type Coverage = Pick<Question, 'subject' | 'isOfProxies' | 'listing' | 'indexName' | 'shows' | 'filter'>;

export function coverageOf(call: Call, place: string | undefined): Coverage {
  const subject = subjectOf(call);
  const listed = LISTS_ALL.test(call.route) ? subject : undefined;
  return {
    subject: place || call.topics ? subject : undefined,
    isOfProxies: OF_PROXIES.test(call.route),
    listing: listed && listingOf(call, listed, place),
    indexName: place && indexNameOf(call, listed),
    shows: showsOf(call),
    filter: filterOf(call),
  };
}

/** The instances of a sameness group can be from any of its members. */
export const placeOfCall = ({ reach, query, isOfThisDatacenter, datacenter }: Call): string | undefined =>
  query.has('sg') || query.has('sameness-group')
    ? undefined
    : placeOf(isOfThisDatacenter ? '' : datacenter, asksForPeer(reach, query) ? query.get('peer') : '');

function showsOf({ route }: Call): Question['shows'] {
  if (route === '/v1/catalog/nodes') return 'nodes';
  if (route === '/v1/catalog/services') return 'names';
  return route.startsWith('/v1/catalog/') ? 'addresses' : OF_CHECKS.test(route) ? 'checks' : undefined;
}
