import type { CatalogApiSettings } from '@tribune/catalog-api';
import type { PlainObject } from '@tribune/formats/hcl';
import type { DecodedAgent } from '../schema/agent-fields';
import type { Report } from './addresses';

type ReplicationRule = NonNullable<CatalogApiSettings['keyRules']>[number];

const KNOWN = ['source', 'prefix', 'destination', 'exclude', 'both_ways', 'conflict', 'dry_run', 'token'];
const CONFLICTS = ['newest', 'source', 'destination'] as const;

/** `kv_replication`: which keys are copied from other datacenters. */
export function buildKvReplication(given: DecodedAgent, report: Report): readonly ReplicationRule[] {
  const own = given.datacenter.toLowerCase();
  const rules = given.kv_replication.map((block, at) =>
    ruleOf(block, own, (key, text) => report(`kv_replication[${at}].${key}`, text)),
  );
  rules.forEach(({ destination }, at) => {
    const other = rules.findIndex((one, before) => before < at && overlaps(one.destination, destination));
    if (other >= 0)
      report(
        `kv_replication[${at}].destination`,
        `must not overlap that of kv_replication[${other}]: "${destination}"`,
      );
  });
  return rules;
}

const overlaps = (one: string, other: string): boolean => one.startsWith(other) || other.startsWith(one);

function ruleOf(given: PlainObject, own: string, report: Report): ReplicationRule {
  for (const key of Object.keys(given)) if (!KNOWN.includes(key)) report(key, 'unknown key');
  const read = <T extends string | boolean>(key: string, missing: T): T => {
    const value = given[key] ?? missing;
    if (typeof value === typeof missing) return value as T;
    report(key, `must be ${typeof missing === 'string' ? 'a string' : 'true or false'}`);
    return missing;
  };
  const source = read('source', '').toLowerCase();
  if (source === '' || source === own) report('source', 'must be the name of another datacenter');
  const prefix = read('prefix', '');
  const conflict = read('conflict', 'newest') as ReplicationRule['conflict'];
  if (!CONFLICTS.includes(conflict)) report('conflict', `must be one of ${CONFLICTS.join(', ')}`);
  const exclude = [given.exclude ?? []].flat();
  const isBelow = (one: unknown): one is string => typeof one === 'string' && one.startsWith(prefix) && one !== prefix;
  if (!exclude.every(isBelow)) report('exclude', `must be prefixes below "${prefix}"`);
  return {
    source,
    prefix,
    destination: read('destination', prefix),
    exclude: exclude.filter(isBelow),
    bothWays: read('both_ways', false),
    conflict,
    dryRun: read('dry_run', false),
    token: read('token', ''),
  };
}
