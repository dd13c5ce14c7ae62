import { isKeyChange, isOverrideCheck, type HealthCheck } from '@tribune/model';
import type { Author, JournalEntry } from '@tribune/protocol';
import { tenantOfRow, type Change } from '@tribune/state-store';
import { localName } from '@tribune/tenancy';
import { tenantJson } from '../../tenant-json';
import { actionOf } from '../../../core/history/action';
import { keyStepJson } from './key-step';
import { subjectOf } from './subject';

/** The members that every change of the journal has, in all answers. Details follow them. */
export function entryJson(
  entry: Omit<JournalEntry, 'change'>,
  change: Change,
  hasTenants: boolean,
): Record<string, unknown> {
  return {
    Revision: entry.revision,
    Time: timeJson(entry.timeMs),
    Kind: entry.kind,
    Subject: subjectOf(change, hasTenants),
    ...tenantJson(tenantOfRow(change), hasTenants),
    Action: actionOf(change),
    Author: authorJson(entry.author),
    Message: entry.message,
    ...(change.table === 'entries' && isKeyChange(change.row) && keyStepJson(change, entry.message)),
  };
}

/** RFC 3339 with milliseconds. */
export const timeJson = (wallMs: number): string => new Date(wallMs).toISOString();

const authorJson = ({ accessor, description, node, address }: Author): Record<string, string> => ({
  AccessorID: accessor,
  Description: description,
  Node: node,
  Address: address,
});

/** {@link entryJson} with what tells the place of a change in the catalog, and the output of a check. */
export const eventJson = (entry: JournalEntry, change: Change, hasTenants: boolean): Record<string, unknown> => ({
  ...entryJson(entry, change, hasTenants),
  ...detailsOf(change),
});

function detailsOf({ table, row }: Change): Record<string, unknown> {
  switch (table) {
    case 'services':
      return { Node: localName(row.node), ServiceID: localName(row.id) };
    case 'checks':
      return { Node: localName(row.node), ServiceID: localName(row.serviceId) || undefined, ...checkDetails(row) };
    case 'sessions':
      return { Node: localName(row.node), SessionID: row.id, Name: row.name || undefined };
    case 'entries':
      return { Name: nameIn(row.value) };
    default:
      return {};
  }
}

const checkDetails = (check: HealthCheck): Record<string, unknown> => ({
  CheckID: localName(check.checkId),
  Name: check.name,
  Status: check.status,
  // The reason for an order is in its notes.
  Output: isOverrideCheck(check) ? check.notes : check.output,
});

/** The entries of access control are stored by their ids. */
function nameIn(value: string): string | undefined {
  try {
    const { Name, Description } = JSON.parse(value) as { readonly Name?: unknown; readonly Description?: unknown };
    return [Name, Description].find((text): text is string => typeof text === 'string' && text !== '');
  } catch {
    return undefined;
  }
}
