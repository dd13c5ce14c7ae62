/** Parses the names of a write into tenants. The switch decides how, so the rules of admission need not know it. */
import { NAMESPACE, PARTITION } from '@tribune/model';
import type { ProposeResult } from '@tribune/protocol';
import { hasTenants, type ReadTables } from '@tribune/state-store';
import { isQualified, QUALIFIED_RANGE, type Tenant } from '@tribune/tenancy';
import { refused, type Write } from '../write';
import { isWellFormed, problemOf, subjectsOf, writtenTenants } from './command-names';
import { payersOf } from './demand';

export interface ParsedTenants {
  /** The tenants in which the write stores rows. */
  readonly written: readonly Tenant[];
  /** The namespaces whose quotas can refuse it. */
  readonly payers: readonly Tenant[];
}

const NONE: ParsedTenants = { written: [], payers: [] };
const DISABLED = refused('namespaces and admin partitions are not enabled', false);
const MARKER_CODE = QUALIFIED_RANGE[0].charCodeAt(0);

export const invalid = (reason: string): ProposeResult => ({
  kind: 'refused',
  reason,
  retryable: false,
  invalid: true,
});

export const writesTenant = ({ kind }: Write): boolean => kind === NAMESPACE || kind === PARTITION;

/** Without tenancy, a write can name no tenant, and its command is not decoded. */
export function parseTenants(write: Write, tables: ReadTables): ParsedTenants | ProposeResult {
  if (!hasTenants(tables)) return writesTenant(write) || registersInTenant(write) ? DISABLED : NONE;
  if (writesTenant(write)) return NONE;
  const subjects = subjectsOf(write.command);
  for (const subject of subjects) {
    const problem = problemOf(subject);
    if (problem !== undefined) return invalid(problem);
  }
  const written = writtenTenants(subjects);
  return { written, payers: payersOf(write.command, written, tables) };
}

/** An agent can still have services in a namespace when a snapshot without tenants is restored. */
function registersInTenant(write: Write): boolean {
  if (write.kind !== 'register' || !write.bytes.includes(MARKER_CODE)) return false;
  return subjectsOf(write.command).some(({ names }) => names.some((name) => isQualified(name) && isWellFormed(name)));
}
