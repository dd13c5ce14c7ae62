import { ACL_KINDS, ANONYMOUS_SECRET, secretName } from '@tribune/acl';
import { decodeEntry, KIND_NAMES, kindNamed } from '@tribune/config-entry';
import { activeRoot } from '@tribune/mesh';
import { messageOf } from '@tribune/platform';
import {
  CERTIFICATE_ROOT,
  CLUSTER_CA,
  clusterCaIn,
  FEDERATION_STATE,
  NAMESPACE,
  TENANCY,
  type CertificateRoot,
} from '@tribune/model';
import type { Command, EntryRow, ReadTables } from '@tribune/state-store';
import { tenantOf } from '@tribune/tenancy';
import type { EntryName } from './changed-entries';
import { isOfOtherPartition, isWritableIn } from './tenant-correction';

/** How one entry of a secondary datacenter becomes like that of the primary. */
export type Correction =
  | { readonly kind: 'none' }
  | { readonly kind: 'write'; readonly command: Command }
  /** The entry belongs to a namespace that cannot be written here yet. */
  | { readonly kind: 'later' }
  /** The primary runs a later version: this one does not know what the entry means. */
  | { readonly kind: 'skip'; readonly reason: string };

export interface ReplicationRules {
  /**
   * `all` global tokens are copied (`acl.enable_token_replication`), or only those that are already `known` here are changed and
   * deleted.
   */
  readonly tokens: 'all' | 'known';
}

const ACL: readonly string[] = [ACL_KINDS.policy, ACL_KINDS.role, ACL_KINDS.token];
/** As in Consul, services are exported to peers by the primary only. */
export const REPLICATED_CONFIG: readonly string[] = KIND_NAMES.filter((kind) => kind !== 'exported-services');
/** Auth methods, binding rules and everything else belong to one datacenter. */
export const replicatedKinds = (hasAccessControl: boolean): readonly string[] => [
  TENANCY.kind,
  NAMESPACE,
  ...(hasAccessControl ? ACL : []),
  ...REPLICATED_CONFIG,
  CERTIFICATE_ROOT,
  CLUSTER_CA.kind,
  FEDERATION_STATE,
];

/** No request fetches this token, so it is always copied. */
const ANONYMOUS = secretName(ANONYMOUS_SECRET);

const NONE: Correction = { kind: 'none' };

/** The write is done only if the entry here is still the compared one. */
export function correctionOf(
  { kind, name }: EntryName,
  primary: ReadTables,
  own: ReadTables,
  rules: ReplicationRules,
): Correction {
  const source = global(inPrimary(primary, { kind, name }));
  const present = own.entries.get(kind, name);
  if (source?.value === present?.value || (present && isLocal(present))) return NONE;
  const where = { kind, name, cas: present?.modifyIndex ?? 0 };
  if (kind === CLUSTER_CA.kind && !hasLaterCa(primary, own)) return NONE;
  if (!source && kind === CERTIFICATE_ROOT) return formerRoot(present!, primary);
  if (!source) return { kind: 'write', command: { type: 'entry-delete', ...where } };
  if (!present && kind === ACL_KINDS.token && rules.tokens === 'known' && name !== ANONYMOUS) return NONE;
  if (!isWritableIn(primary, own, source)) return { kind: 'later' };
  const problem = problemOf(source);
  if (problem !== undefined) return { kind: 'skip', reason: problem };
  return { kind: 'write', command: { type: 'entry-set', ...where, value: source.value } };
}

/**
 * Earlier versions can have stored several configuration entries that differ only in letter case. Here the next one would replace
 * the last one again and again, so only the first is copied.
 */
function inPrimary(primary: ReadTables, { kind, name }: EntryName): EntryRow | undefined {
  const { entries } = primary;
  const row = entries.get(kind, name);
  if (row && isOfOtherPartition(primary, row)) return undefined;
  return REPLICATED_CONFIG.includes(kind) && row !== entries.spellings(kind, name)[0] ? undefined : row;
}

/**
 * The primary alone decides about the roots of its trust domain, and may have deleted this one because its key has leaked. Roots of
 * another trust domain are trusted as long as there can be certificates from them.
 */
function formerRoot({ kind, name, value, modifyIndex }: EntryRow, primary: ReadTables): Correction {
  const root = JSON.parse(value) as CertificateRoot;
  const active = activeRoot(primary.entries.ofKind(CERTIFICATE_ROOT));
  if (root.rotatedOutAt !== undefined || (active && active.clusterId === root.clusterId))
    return { kind: 'write', command: { type: 'entry-delete', kind, name, cas: modifyIndex } };
  if (!root.isActive) return NONE;
  const inactive = JSON.stringify({ ...root, isActive: false });
  return { kind: 'write', command: { type: 'entry-set', kind, name, cas: modifyIndex, value: inactive } };
}

/** Only a secondary that was founded with the primary's CA follows it, and it never goes back to an earlier version. */
function hasLaterCa(primary: ReadTables, own: ReadTables): boolean {
  const [source, present] = [clusterCaIn(primary), clusterCaIn(own)];
  return source !== undefined && source.id === present?.id && source.version > present.version;
}

/** Without parsing all tokens, of which logins create very many. Inside of a text, the quotation marks would have backslashes. */
export const isLocal = ({ kind, value }: EntryRow): boolean =>
  kind === ACL_KINDS.token && value.includes('"Local":true');

const global = (row: EntryRow | undefined): EntryRow | undefined => (row && isLocal(row) ? undefined : row);

/** Entries that cannot be read would make every answer with them an error. */
function problemOf({ kind, name, value }: EntryRow): string | undefined {
  try {
    const given = JSON.parse(value) as object;
    const known = kindNamed(kind);
    const entry = known && decodeEntry(known, given, 'Partition' in given ? tenantOf(name) : undefined);
    return typeof entry === 'string' ? entry : undefined;
  } catch (error) {
    return messageOf(error);
  }
}
