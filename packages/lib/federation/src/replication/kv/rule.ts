import { hash } from 'node:crypto';
import { RECORD_PREFIX } from '@tribune/model';
import { isQualified } from '@tribune/tenancy';

/** Keys that are copied from another datacenter (`kv_replication`). */
export interface ReplicationRule {
  /** The other datacenter. */
  readonly source: string;
  /** Of the keys there. */
  readonly prefix: string;
  /** Takes the place of `prefix` here. */
  readonly destination: string;
  /** Prefixes of keys of the source that both sides keep for themselves. */
  readonly exclude: readonly string[];
  /** Changes here are written to the source, too. */
  readonly bothWays: boolean;
  /** Which change stays if both sides have changed a key since they were the same. Only with `bothWays`. */
  readonly conflict: 'newest' | 'source' | 'destination';
  /** Only logs what would be written. */
  readonly dryRun: boolean;
  /** For the source; '' for `acl.tokens.replication`. */
  readonly token: string;
}

/** Rules with the same keys have the same id, whoever runs them. */
export const ruleId = ({ source, prefix, destination, exclude }: ReplicationRule): string =>
  hash('sha256', JSON.stringify([source, prefix, destination, [...exclude].sort()]), 'base64url').slice(0, 16);

/** As metrics, logs and the status name it. */
export const ruleName = ({ source, prefix, destination }: ReplicationRule): string =>
  `${source}/${prefix}${destination === prefix ? '' : ` to ${destination}`}`;

/** One of the prefixes contains the other. */
export const overlaps = (one: string, other: string): boolean => one.startsWith(other) || other.startsWith(one);

/** The part of a key behind the prefix; undefined if the rule does not concern it. */
export function nameIn(key: string, prefix: string, rule: ReplicationRule): string | undefined {
  if (!key.startsWith(prefix)) return undefined;
  const name = key.slice(prefix.length);
  // Rules are for the default tenant. After an empty prefix, such a name would be that of another tenant's key.
  if (isQualified(name) && (rule.prefix === '' || rule.destination === '')) return undefined;
  // Each datacenter has its own records of directories.
  if ([rule.prefix, rule.destination].some((side) => (side + name).startsWith(RECORD_PREFIX))) return undefined;
  return rule.exclude.some((excluded) => (rule.prefix + name).startsWith(excluded)) ? undefined : name;
}
