import { isKeyChange } from '@tribune/model';
import type { JournalSubject } from '@tribune/protocol';
import { NO_NAME, unscoped, type StoredName } from '@tribune/tenancy';
import type { Change } from './change';
import { isIncident } from './kind';

/** Settings are found as entries of this kind. */
export const SETTING = 'setting';

/**
 * What the history of a change is found by. The first subject is the changed thing itself, or its node; then the services that it
 * concerns, of which there are two if an instance got another name.
 */
export function subjectsOf(change: Change): readonly [JournalSubject, ...JournalSubject[]] {
  switch (change.table) {
    case 'kv':
      return [{ of: 'key', name: change.row.key }];
    case 'services':
      return [nodeOf(change), ...services(change.row.service, change.op === 'put' ? change.before?.service : NO_NAME)];
    case 'checks':
      return [
        nodeOf(change),
        ...services(change.row.serviceName, change.op === 'put' ? change.before?.serviceName : NO_NAME),
      ];
    case 'nodes':
    case 'sessions':
      return [nodeOf(change)];
    case 'entries':
      if (isKeyChange(change.row)) return [{ of: 'key', name: change.row.name }];
      return [
        { of: 'entry', kind: change.row.kind, name: change.row.name },
        ...(isIncident(change.row) ? services(change.row.name) : []),
      ];
    case 'settings':
      return [{ of: 'entry', kind: SETTING, name: unscoped(change.row.name) }];
  }
}

const nodeOf = ({ row }: { readonly row: { readonly node: StoredName } }): JournalSubject => ({
  of: 'node',
  name: row.node,
});

function services(name: StoredName, before: StoredName = NO_NAME): JournalSubject[] {
  const names = name.toLowerCase() === before.toLowerCase() ? [name] : [name, before];
  return names.filter((service) => service !== '').map((service) => ({ of: 'service', name: service }));
}
