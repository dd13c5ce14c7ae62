/**
 * The ID of an export describes what was exported: `export-PARTS-LENGTH-DIGEST` has the initials of the parts, and the length and the
 * digest of the prefix. So a repeated export is the same directory, even in another cluster, and an export of other keys is not.
 */
import { createHash } from 'node:crypto';
import { ACL_KINDS, PREPARED_QUERY } from '@tribune/model';
import { localName } from '@tribune/tenancy';
import { KEY, type ObjectId } from './objects';

const EXPORT_ID = /^export-([a-z]+)-(\d+)-([0-9a-f]{16})$/;

/** All other kinds are in the part `config`. */
const PARTS: Readonly<Record<string, string>> = {
  [KEY]: 'kv',
  'service-intentions': 'intentions',
  [ACL_KINDS.policy]: 'policies',
  [ACL_KINDS.role]: 'roles',
  [PREPARED_QUERY]: 'queries',
};

const digestOf = (prefix: string): string => createHash('sha256').update(prefix).digest('hex').slice(0, 16);

export function exportId(parts: readonly string[], prefix: string): string {
  const initials = [...new Set(parts.map((part) => part[0]!))].sort().join('');
  return `export-${initials}-${prefix.length}-${digestOf(prefix)}`;
}

export const isExportId = (id: string): boolean => EXPORT_ID.test(id);

/** Whether this is the ID of an export that would have included the object. */
export function selects(id: string, { kind, name }: ObjectId): boolean {
  const [, initials = '', length, digest] = EXPORT_ID.exec(id) ?? [];
  if (!initials.includes((PARTS[kind] ?? 'config')[0]!)) return false;
  return kind !== KEY || digestOf(localName(name).slice(0, Number(length))) === digest;
}
