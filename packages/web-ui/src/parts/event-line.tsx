import type { AnswerTo } from '../api/request';
import { reasonText } from '../live/failure-text';
import { shortNode } from '../live/node-names';
import { LEASED_NODE } from '../pages/service/instance';
import { settings } from '../settings';
import { hrefInNamespace, tenant } from '../shell/router';
import { isAboutCheck } from './event-groups';
import styles from './event-line.module.css';
import { Icon, type IconName } from './icon';
import { Clock } from './time';

export type EventRow = AnswerTo<'GET /v1/events'>['Events'][number];

/** Changes each time when somebody saves a snapshot. */
export const SAVED_SNAPSHOT = 'setting/saved-snapshot';

/** This entry exists while namespaces and partitions are enabled. */
const TENANCY = 'tenancy/enabled';

interface Subject {
  readonly name: string;
  readonly icon: IconName;
  readonly to?: string;
}

/** Binding rules are on the pages of their auth methods. */
const ACCESS_PLACES: Readonly<Record<string, string>> = {
  'acl-token': 'tokens',
  'acl-policy': 'policies',
  'acl-role': 'roles',
  'acl-auth-method': 'auth-methods',
};

/** Entries that belong to a service, and are on its page. */
const SERVICE_ENTRY = /^service-(defaults|router|splitter|resolver|intentions)$/;

/** Those that have a page of their own. */
const MESH_ENTRY = /^(proxy-defaults|mesh|exported-services|jwt-provider)$/;
const LIMIT_ENTRY = /^(control-plane-request-limit|rate-limit)$/;

/** What an event is about, with the page that shows the difference. */
export function subjectOf({ Kind, Subject, Name, Revision, Time, Step, Namespace }: EventRow): Subject {
  const href = (...parts: string[]): string => hrefInNamespace(Namespace, ...parts);
  const slash = Subject.indexOf('/');
  const [kind, name] = [Subject.slice(0, slash), Subject.slice(slash + 1)];
  const difference = `view=compare&change=${Revision}`;
  if (kind === 'key' && name.endsWith('/')) return { name, icon: 'kv', to: href('kv', ...name.split('/')) };
  if (kind === 'key' && Step) return { name, icon: 'approvals', to: href('kv', ...name.split('/'), 'edit') };
  if (kind === 'key') return { name, icon: 'kv', to: `${href('kv', ...name.split('/'), 'edit')}?${difference}` };
  if (kind === 'service' && Kind === 'check')
    return { name, icon: 'services', to: `${href('services', name, 'timeline')}?${momentQuery(Time)}` };
  if (kind === 'service') return { name, icon: 'services', to: href('services', name) };
  if (Kind === 'session')
    return {
      name: `session ${[Name, 'on', name].filter(Boolean).join(' ')}`,
      icon: 'sessions',
      to: href('nodes', name, 'lock-sessions'),
    };
  if (kind === 'node') return { name, icon: 'nodes', to: href('nodes', name) };
  if (kind === 'prepared-query')
    return { name: `prepared query ${Name || name}`, icon: 'queries', to: href('queries') };
  if (Subject === SAVED_SNAPSHOT) return { name: 'snapshot', icon: 'file', to: href('raft') };
  if (Subject === TENANCY) return { name: 'tenancy', icon: 'namespaces' };
  if (SERVICE_ENTRY.test(kind) && settings.connect) {
    const to = `${href('services', name, 'routing')}?entry=${kind}&${difference}`;
    return kind === 'service-intentions'
      ? { name: `intentions of ${name}`, icon: 'intentions', to }
      : { name: `${kind} ${name}`, icon: 'file', to };
  }
  if (kind.startsWith('acl-')) {
    const place = ACCESS_PLACES[kind];
    const to = place ? href('access', place, name) : href('access', 'auth-methods');
    return { name: `${kind.slice(4).replace('-', ' ')} ${Name || name}`, icon: 'access', to };
  }
  const entry = `${new URLSearchParams({ entry: kind, name })}&${difference}`;
  const editedAt = (page: string): Subject => ({ name: `${kind} ${name}`, icon: 'file', to: page + entry });
  if (MESH_ENTRY.test(kind) && settings.connect) return editedAt(`${href('mesh')}?`);
  if (LIMIT_ENTRY.test(kind)) return editedAt(`${href('limits')}?`);
  if (kind === 'key-rules') return editedAt(`${href('kv', '')}?do=rules&`);
  return { name: `${kind} ${Name || name}`, icon: 'file' };
}

const HOUR_MS = 3_600_000;

/** A moment in a timeline that is long enough to contain it. */
function momentQuery(time: string): string {
  const hours = (Date.now() - Date.parse(time)) / HOUR_MS;
  const span = hours < 1 ? '1h' : hours < 6 ? '6h' : hours < 24 ? '24h' : '7d';
  return `span=${span}&at=${encodeURIComponent(time)}`;
}

/** `instance api-3 on worker-2`, or '' unless the event concerns one instance of a service. */
function instanceText({ Subject, ServiceID, Node }: EventRow): string {
  if (!ServiceID || !Subject.startsWith('service/')) return '';
  const id = Subject === `service/${ServiceID}` ? '' : ` ${ServiceID}`;
  return `instance${id}${Node && Node !== LEASED_NODE ? ` on ${shortNode(Node)}` : ''}`;
}

const checkText = (event: EventRow): string => (isAboutCheck(event) ? `check “${event.Name || event.CheckID}”` : '');

const END_OF_OVERRIDE = /^(drain|maintenance) off/;

const actionText = ({ Subject, Action }: EventRow): string =>
  Subject !== TENANCY ? Action : Action === 'deleted' ? 'disabled' : 'enabled';

/** An event in one line: when, what, what happened, by whom and why. */
export function EventLine({ event }: { readonly event: EventRow }) {
  const { name, icon, to } = subjectOf(event);
  // Nodes, prepared queries and the tenancy switch belong to no namespace.
  const hasNamespace = icon !== 'nodes' && icon !== 'queries' && event.Subject !== TENANCY;
  const isElsewhere = hasNamespace && event.Namespace && event.Namespace !== tenant.value.namespace;
  const place = [isElsewhere && `in ${event.Namespace}`, instanceText(event), checkText(event)]
    .filter(Boolean)
    .join(', ');
  // The output of an override says that it holds.
  const note = event.Message || (END_OF_OVERRIDE.test(event.Action) ? '' : reasonText(event.Output ?? ''));
  return (
    <li class={styles.event}>
      <Clock at={event.Time} />
      <Icon name={icon} />
      <span class="cut">
        {to ? (
          <a href={to} title={name}>
            {name}
          </a>
        ) : (
          <b>{name}</b>
        )}{' '}
        {place && <span class="quiet">{place} </span>}
        {actionText(event)}
        {event.Author.Description && <span class="quiet"> by {event.Author.Description}</span>}
        {note && (
          <span class="quiet" title={event.Message || event.Output}>
            {' · '}
            {note}
          </span>
        )}
      </span>
    </li>
  );
}
