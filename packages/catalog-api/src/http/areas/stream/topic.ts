import {
  missingFor,
  serverSecret,
  toList,
  type Authorizer,
  type MissingPermission,
  type Requirement,
} from '@tribune/acl';
import { encodeJson, encodeString, instanceRecord, nodeRecord } from '@tribune/http-api';
import type { Clock, Logger } from '@tribune/platform';
import { badRequest } from '@tribune/platform/http-error';
import type { CheckServiceNode, KvEntry } from '@tribune/model';
import type { InstanceKey } from '@tribune/protocol';
import { resumptionStart, type KeyReader } from '@tribune/state-store';
import {
  ANY_NAMESPACE,
  decodedName,
  localName,
  qualify,
  tenantOf,
  type StoredName,
  type Tenant,
} from '@tribune/tenancy';
import type { Call } from '../../call';
import { noWildcard } from '../../request-tenant';
import { tenantJson } from '../../tenant-json';
import { checkRows } from '../catalog/catalog.json';
import { healthRows } from '../health/health.json';
import { eventJson } from '../journal/entry.json';
import type { JournalReads } from '../../../core/history/journal-reads';
import { encodeKvEntry } from '../kv/kv.json';
import { JournalSubject, type RecordedEvent } from '../../../core/watch/journal-subject';
import { instanceProjection } from '../../../core/watch/projections/instances';
import { watchedKeys } from '../../../core/watch/watched-keys';
import { onNodeProjection, type RowOnNode, type RowOnNodeKey } from '../../../core/watch/projections/on-node';
import { needsOf, type Needs } from '../../../core/watch/watch-lacks';
import type { Subject } from '../../../core/watch/subject';
import { nodeSummaries } from './summaries/nodes';
import { serviceSummaries } from './summaries/services';
import type { Summary, SummaryRow } from './summaries/summary';
import { SummarySubject } from './summaries/summary-subject';
import type { Watched, Watches } from '../../../core/watch/watches';

type Opened<Item, Key> = Watched<Subject<Item, Key>> | Promise<Watched<Subject<Item, Key>>>;

/** Something that an event stream can follow. */
export interface Topic<Item = unknown, Key = unknown> {
  /** As the client has written it. */
  readonly name: string;
  /** Without this permission the stream is refused. */
  readonly requires?: Requirement;
  /** It is about all keys that begin with this. */
  readonly keyPrefix?: StoredName;
  /** Returns the permission that these rules lack for the whole topic. */
  missing?(rules: Authorizer): MissingPermission;
  readonly needs?: Needs;
  open(collaborators: TopicCollaborators, rules: Authorizer, reader: KeyReader): Opened<Item, Key>;
  /** JSON. */
  rowText(item: Item): string;
  keyText(key: Key): string;
}

export interface TopicCollaborators {
  readonly watches: Watches;
  readonly journal: JournalReads;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Topics of one stream. */
const TOPICS_MAX = 64;

const KINDS = 'services, nodes, events, service:<name>, node:<name> and kv:<prefix>';

/** `topic=services,nodes&topic=kv:app/`: names can contain commas, so each topic with a name has a parameter of its own. */
export function topicsOf(call: Call): readonly Topic[] {
  const given = call.query.all('topic').flatMap((value) => (value.includes(':') ? [value] : value.split(',')));
  const names = [...new Set(given.filter((name) => name !== ''))];
  if (names.length === 0) throw badRequest(`Missing parameter topic: there are ${KINDS}`);
  if (names.length > TOPICS_MAX) throw badRequest(`Invalid parameter topic: more than ${TOPICS_MAX} topics`);
  return names.map((name) => topicNamed(name, call));
}

function topicNamed(topic: string, call: Call): Topic {
  const { tenant, hasTenants } = call;
  const colon = topic.indexOf(':');
  const kind = colon < 0 ? topic : topic.slice(0, colon + 1);
  const name = colon < 0 ? '' : topic.slice(colon + 1);
  if (kind === 'services')
    return {
      ...summaries(topic, serviceSummaries, call),
      missing: (rules) => missingFor.services(rules, tenant),
      needs: needsOf.services(tenant),
    };
  if (kind === 'nodes') {
    const missing: Topic['missing'] = (rules) => missingFor.nodes(rules, tenant) ?? missingFor.onNodes(rules, tenant);
    return { ...summaries(topic, nodeSummaries, call), missing, needs: needsOf.nodes(tenant) };
  }
  if (kind === 'events') return events(call);
  if (kind === 'kv:') return keys(topic, call.qualify(name), hasTenants);
  if (kind !== 'service:' && kind !== 'node:')
    throw badRequest(`Invalid parameter topic: there is no topic ${encodeString(topic)}, only ${KINDS}`);
  if (name === '') throw badRequest(`Invalid parameter topic: ${kind} needs a name`);
  if (kind === 'node:') return onNode(topic, call.qualifyNode(name), call);
  if (tenant.namespace === ANY_NAMESPACE) throw noWildcard();
  return instances(topic, call.qualify(name), hasTenants);
}

/** Subjects keep encoded rows and past changes, so each tenant has its own, and so has a later one of the same name. */
const subjectName = ({ view }: Watches, tenant: Tenant, name: string): string =>
  `${qualify(tenant, name)}#${resumptionStart(view.tables, tenant)}`;

/** A removed row is named by a string. In a stream of all namespaces, an object tells its tenant, too. */
const removedText = (scope: Tenant, member: string, name: StoredName): string =>
  scope.namespace === ANY_NAMESPACE
    ? encodeJson({ [member]: localName(name), ...tenantJson(tenantOf(name), true) })
    : encodeString(localName(name));

const summaries = (name: string, summary: Summary, { tenant, hasTenants }: Call): Topic<SummaryRow, StoredName> => ({
  name,
  open: ({ watches, clock }, rules) =>
    watches.take(
      subjectName(watches, tenant, `summaries/${name}/${hasTenants}`),
      rules,
      summary.topics,
      (sources) => new SummarySubject(sources, summary, rules, tenant, hasTenants, clock, watches.limits),
    ),
  rowText: ({ text }) => text,
  keyText: (key) => removedText(tenant, 'Name', key),
});

const events = ({ tenant, hasTenants }: Call): Topic<RecordedEvent, never> => ({
  name: 'events',
  async open({ watches, journal, clock, logger }, rules) {
    // Says now if there is no journal.
    await journal.page({ order: 'newestFirst', limit: 1 }, serverSecret(watches.view.tables) ?? '');
    const own = { journal: journal.api, clock, logger, tenant };
    return watches.take(
      subjectName(watches, tenant, 'events'),
      rules,
      [],
      (sources) => new JournalSubject(sources, rules, own, watches.limits),
    );
  },
  rowText: ({ entry, change }) => encodeJson(eventJson(entry, change, hasTenants)),
  keyText: String,
});

const keys = (topic: string, prefix: StoredName, hasTenants: boolean): Topic<KvEntry, StoredName> => ({
  name: topic,
  // Only with `enable_key_list_policy`. For `*`, every namespace must allow it.
  requires: toList.keys(prefix),
  keyPrefix: prefix,
  missing: (rules) => missingFor.keys(rules, prefix),
  needs: needsOf.keys(prefix),
  open: ({ watches }, rules, reader) => watchedKeys(watches, prefix, rules, reader),
  rowText: (entry) => encodeKvEntry(entry, false, hasTenants),
  keyText: (key) => removedText(tenantOf(prefix), 'Key', key),
});

const instances = (topic: string, service: StoredName, hasTenants: boolean): Topic<CheckServiceNode, InstanceKey> => ({
  name: topic,
  missing: (rules) => missingFor.instances(rules, service),
  needs: needsOf.service(service),
  open: ({ watches }, rules) =>
    watches.rows(`service/${service.toLowerCase()}`, rules, (own) => instanceProjection(service, false, own)),
  rowText: (instance) => healthRows.encode(instance, false, hasTenants),
  keyText: ({ node, serviceId }) => encodeJson({ Node: localName(node), ServiceID: localName(serviceId) }),
});

const MEMBERS = { nodes: 'Node', services: 'Service', checks: 'Check' } as const;

const onNode = (topic: string, node: StoredName, { tenant, hasTenants }: Call): Topic<RowOnNode, RowOnNodeKey> => ({
  name: topic,
  missing: (rules) => missingFor.node(rules, node) ?? missingFor.onNodes(rules, tenant),
  needs: needsOf.onNode(node, tenant),
  open: ({ watches }, rules) =>
    watches.rows(subjectName(watches, tenant, `on-node/${node.toLowerCase()}`), rules, (own) =>
      onNodeProjection(node, own, tenant),
    ),
  rowText: (one) => `{"${MEMBERS[one.table]}":${textOnNode(one, hasTenants)}}`,
  keyText(key) {
    const slash = key.indexOf('/');
    const [member, name] = [MEMBERS[key.slice(0, slash) as RowOnNode['table']], key.slice(slash + 1)];
    return encodeJson({
      [member]: localName(name),
      ...(tenant.namespace === ANY_NAMESPACE && tenantJson(tenantOf(decodedName(name)), hasTenants)),
    });
  },
});

function textOnNode({ table, row }: RowOnNode, hasTenants: boolean): string {
  if (table === 'checks') return checkRows.encode(row, false, hasTenants);
  return encodeJson(table === 'nodes' ? nodeRecord.print(row, hasTenants) : instanceRecord.print(row, hasTenants));
}
