import { quoteGo } from '@tribune/http-api';
import { entryKind, isKeyChange, PARTITION, TENANCY } from '@tribune/model';
import { badRequest } from '@tribune/platform/http-error';
import type { JournalSubject } from '@tribune/protocol';
import { isIncident, SETTING, type Change } from '@tribune/state-store';
import { ANY_NAMESPACE, shownName, unscoped, type Local } from '@tribune/tenancy';
import type { Call } from '../../call';
import { noWildcard } from '../../request-tenant';

/**
 * What a change is about, in the form that `?subject=` takes: `key/app/color`, `service/web`, `node/n1`, or kind and name of an
 * entry, such as `service-defaults/web`. A check belongs to its service, or to its node if it has none.
 */
export function subjectOf(change: Change, hasTenants: boolean): string {
  const [of, name] = subjectParts(change);
  return `${of}/${shownName(name, hasTenants)}`;
}

function subjectParts({ table, row }: Change): readonly [of: string, name: string] {
  switch (table) {
    case 'kv':
      return ['key', row.key];
    case 'services':
      return ['service', row.service];
    case 'checks':
      return row.serviceName === '' ? ['node', row.node] : ['service', row.serviceName];
    case 'nodes':
    case 'sessions':
      return ['node', row.node];
    case 'entries':
      if (isKeyChange(row)) return ['key', row.name];
      return [isIncident(row) ? 'service' : row.kind, row.name];
    case 'settings':
      return [SETTING, row.name];
  }
}

/** The reverse. `key/app/`, which ends in a slash, includes everything below it. */
export function parseSubject(text: string): Local<JournalSubject> {
  const slash = text.indexOf('/');
  const [of, name] = [text.slice(0, slash), text.slice(slash + 1)];
  if (of === 'key') return { of: name === '' || name.endsWith('/') ? 'keyPrefix' : 'key', name };
  if (slash < 1 || name === '')
    throw badRequest(
      `Invalid subject ${quoteGo(text)}: it must be like key/app/color, key/app/, service/web, node/n1 or acl-policy/<id>`,
    );
  return of === 'service' || of === 'node' ? { of, name } : { of: 'entry', kind: of, name };
}

/** Returns the subject with its stored name in the tenant of the request. */
export function subjectIn(call: Call, subject: Local<JournalSubject>): JournalSubject {
  if (subject.of === 'node') return { ...subject, name: call.qualifyNode(subject.name) };
  if (subject.of === 'entry' && hasPlainName(subject.kind)) return { ...subject, name: unscoped(subject.name) };
  if (subject.of !== 'keyPrefix' && call.tenant.namespace === ANY_NAMESPACE) throw noWildcard();
  return { ...subject, name: call.qualify(subject.name) };
}

/** These are named by an id, or exist once in the cluster. */
function hasPlainName(kind: string): boolean {
  const history = entryKind(kind)?.history;
  return history === 'acl' || history === 'query' || [SETTING, PARTITION, TENANCY.kind].includes(kind);
}
