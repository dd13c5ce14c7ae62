import { entryKind, isDrain, isMaintenance, SERF_HEALTH_CHECK_ID, type HealthCheck } from '@tribune/model';
import type { JournalKind } from '@tribune/protocol';
import { INCIDENT_KINDS } from '../protection/incident';
import type { Change } from './change';

/** What a change is about. */
export function kindOf(change: Change): JournalKind {
  switch (change.table) {
    case 'kv':
      return 'kv';
    case 'nodes':
      return 'node';
    case 'services':
      return 'service';
    case 'checks':
      return kindOfCheck(change.row);
    case 'sessions':
      return 'session';
    case 'entries':
      return isIncident(change.row) ? 'service' : (kindOfEntry(change.row.kind) ?? 'config');
    case 'settings':
      return 'operator';
  }
}

/** Some checks say that a node has failed, or what an operator wants of it or of an instance. */
function kindOfCheck(check: HealthCheck): JournalKind {
  if (check.checkId !== SERF_HEALTH_CHECK_ID && !isMaintenance(check) && !isDrain(check)) return 'check';
  return check.serviceId === '' ? 'node' : 'service';
}

/** Whether an entry says that the answers of a service keep unhealthy instances. */
export const isIncident = ({ kind }: { readonly kind: string }): boolean => kind.startsWith(INCIDENT_KINDS);

/** Undefined for entries that only servers write. They have no history, and some are keys. */
export const kindOfEntry = (kind: string): JournalKind | undefined => entryKind(kind)?.history;
