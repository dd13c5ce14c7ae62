import { accessControlFields } from './access-control';
import { clusterFields } from './cluster';
import { discoveryFields } from './discovery';
import type { AnyLeaf, Decoded, Fields, Given } from './field';
import { identityFields } from './identity';
import { networkFields } from './network';
import { piecesFields } from './pieces';
import { tlsFields } from './tls';
import { uiFields } from './ui';
import { overwrittenFields, unsupportedFields } from './unsupported-fields';

/** Every configuration key, in Consul's names: its kind, default, flag, help and whether Tribune supports it. */
export const agentFields = {
  ...identityFields,
  ...networkFields,
  ...clusterFields,
  ...discoveryFields,
  ...tlsFields,
  ...accessControlFields,
  ...uiFields,
  ...piecesFields,
  ...unsupportedFields,
  ...overwrittenFields,
};

export type DecodedAgent = Decoded<typeof agentFields>;
export type GivenAgent = Given<typeof agentFields>;

export interface PathedLeaf {
  readonly path: readonly string[];
  readonly leaf: AnyLeaf;
}

/** All leaves with their paths, in the order of the table. */
export function leavesOf(fields: Fields, prefix: readonly string[] = []): readonly PathedLeaf[] {
  return Object.entries(fields).flatMap(([key, field]) => {
    const path = [...prefix, key];
    return field.kind === 'group' ? leavesOf(field.fields, path) : [{ path, leaf: field }];
  });
}

/** The value of a leaf; undefined if it is not given. */
export const valueAt = (given: GivenAgent, path: readonly string[]): unknown =>
  path.reduce<any>((inner, key) => inner?.[key], given);

/** A given key that has a new name. */
export interface RetiredKey extends PathedLeaf {
  readonly replacedBy: string;
}

/** The older names in a source. Keys that have no effect anyway are left out: another warning names them. */
export function retiredKeys(given: GivenAgent): readonly RetiredKey[] {
  const isGiven = (path: readonly string[]): boolean => valueAt(given, path) !== undefined;
  return leavesOf(agentFields).flatMap(({ path, leaf }) => {
    const { replacedBy, support } = leaf;
    const isNamedElsewhere = support.kind === 'ignored';
    return replacedBy === undefined || isNamedElsewhere || !isGiven(path) ? [] : [{ path, leaf, replacedBy }];
  });
}

/** Warnings about settings of the merged configuration that Tribune does not support: one for each reason. */
export function unsupportedWarnings(given: DecodedAgent): readonly string[] {
  const ignored = new Map<string, string[]>();
  for (const { path, leaf } of leavesOf(agentFields)) {
    const value = valueAt(given, path);
    const { support } = leaf;
    if (support.kind !== 'ignored' || support.isOff(value)) continue;
    ignored.set(support.why, [...(ignored.get(support.why) ?? []), path.join('.')]);
  }
  const ttls = ignoredTtls(given);
  if (ttls.length > 0) ignored.set(CACHED_WITH_TOKENS, ttls);
  return [...ignored].map(([why, keys]) => `${keys.join(', ')}: ignored, ${why}`);
}

const CACHED_WITH_TOKENS = 'policies and roles are cached only with their tokens, for acl.token_ttl';

/** Only the servers of a secondary datacenter have copies of policies and roles. */
function ignoredTtls({ server, datacenter, primary_datacenter, acl }: DecodedAgent): string[] {
  if (server && !['', datacenter.toLowerCase()].includes(primary_datacenter.toLowerCase())) return [];
  const keys = ['policy_ttl', 'role_ttl'] as const;
  return keys.filter((key) => acl[key] !== agentFields.acl.fields[key].default).map((key) => `acl.${key}`);
}
