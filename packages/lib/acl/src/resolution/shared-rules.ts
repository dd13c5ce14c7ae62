import { BoundedMap, declareSize, messageOf } from '@tribune/platform';
import { hasTenants, latestEntryIndex, type ReadTables } from '@tribune/state-store';
import { decodedName } from '@tribune/tenancy';
import { AccessError } from '../access-error';
import type { Authorizer } from '../authorizer';
import { createAuthorizer, type AuthorizerOptions } from '../decisions/create-authorizer';
import type { Policy as ParsedPolicy } from '../decisions/rule-table';
import type { LinkedPrivileges } from '../objects/linked-objects';
import { entryNamed, policySet, type PolicySet } from './policy-set';
import { parsedPolicy, policyText, type PolicyText } from './policy-text';

/**
 * This many distinct sets of privileges are remembered, as many as tokens. Each agent can have a set of its own, and above the limit
 * their open streams would push out one another's rules all the time.
 */
const SETS_MAX = declareSize({ name: 'acl.sharedRuleSets', default: 16_384, min: 4 });

/** The sets may together keep this much that they do not share. */
const BYTES_MAX = 128 << 20;
/** A set costs this much for each of its policies, and merges the rules of short ones into tables of its own. */
const POLICY_BYTES = 256;
const MERGED_BYTES_MAX = 1_024;

interface Source {
  readonly policies: readonly PolicyText[];
  readonly options: AuthorizerOptions;
}

/** What the tokens with the same policies, roles and identities have in common. */
export interface Rules {
  readonly authorizer: Authorizer;
  /** What the authorizer is made of; absent for the tokens of servers. */
  readonly source?: Source;
  /** False once one of the policies or roles has changed. */
  isCurrent: boolean;
  readonly dependsOn: ReadonlySet<string>;
  /** The revision at which one of them was last changed. */
  readonly changedAt: number;
  /** A grant no longer needs these rules. They end with their last one. */
  release(): void;
}

interface Shared extends Rules {
  holders: number;
}

/** Authorizers, one for all tokens with the same privileges. Those with different ones still share the rules of each policy. */
export class SharedRules {
  private readonly byPrivileges = new BoundedMap<string, Shared>({
    sizeMax: SETS_MAX,
    weightMax: BYTES_MAX,
    onEvict: (rules) => (rules.isCurrent = false),
  });

  constructor(
    private readonly datacenter: string,
    private readonly options: AuthorizerOptions,
  ) {}

  /** The caller must release the result. */
  of(tables: ReadTables, privileges: LinkedPrivileges): Rules {
    const key = keyOf(privileges);
    const rules = this.byPrivileges.get(key) ?? this.add(key, tables, privileges);
    rules.holders++;
    return rules;
  }

  /** This policy, role or namespace has changed. Returns whether any rules have ended. */
  changed(entry: string): boolean {
    const { size } = this.byPrivileges;
    for (const [key, { dependsOn }] of this.byPrivileges) if (dependsOn.has(entry)) this.end(key);
    return this.byPrivileges.size < size;
  }

  /** Tenants were turned on, or a restore has turned them off. */
  endAll(): void {
    for (const key of this.byPrivileges.keys()) this.end(key);
  }

  private add(key: string, tables: ReadTables, privileges: LinkedPrivileges): Shared {
    const set = policySet(tables, privileges, this.datacenter);
    const options = hasTenants(tables) ? { ...this.options, hasTenants: true } : this.options;
    const policies = textsOf(set);
    const rules: Shared = {
      authorizer: createAuthorizer(
        policies.map((policy) => withRules(policy, options)),
        options,
      ),
      source: { policies, options },
      isCurrent: true,
      dependsOn: set.dependsOn,
      changedAt: lastChange(tables, set.dependsOn),
      holders: 0,
      release: () => {
        if (--rules.holders === 0 && rules.isCurrent) this.end(key);
      },
    };
    this.byPrivileges.set(key, rules, Math.min(bytesOf(policies), BYTES_MAX));
    return rules;
  }

  /** Whoever has these rules must ask again: from now on nobody would tell them of changes. */
  private end(key: string): void {
    this.byPrivileges.get(key)!.isCurrent = false;
    this.byPrivileges.delete(key);
  }
}

const textsOf = ({ policies, defaults }: PolicySet): readonly PolicyText[] => [
  ...policies.map(policyText),
  ...defaults.map((policy) => ({ ...policyText(policy), isDefault: true })),
];

const bytesOf = (policies: readonly PolicyText[]): number =>
  policies.reduce((sum, { Rules }) => sum + POLICY_BYTES + Math.min(Rules.length, MERGED_BYTES_MAX), 0);

/** A missing entry may have been deleted at the last change of its kind. */
function lastChange(tables: ReadTables, entryKeys: ReadonlySet<string>): number {
  const revisions = [...entryKeys].map((key) => {
    const [kind, name] = entryNamed(key);
    return tables.entries.get(kind, decodedName(name))?.modifyIndex ?? latestEntryIndex(tables, [kind]);
  });
  return Math.max(0, ...revisions);
}

const keyOf = (privileges: LinkedPrivileges): string =>
  JSON.stringify([
    privileges.Policies?.map(({ ID }) => ID),
    privileges.Roles?.map(({ ID }) => ID),
    privileges.ServiceIdentities,
    privileges.NodeIdentities,
    privileges.TemplatedPolicies,
    privileges.Partition,
    privileges.Namespace,
  ]);

/** A policy that cannot be read refuses everything to its tokens: it may contain a `deny`. */
function withRules(policy: PolicyText, options: AuthorizerOptions): ParsedPolicy {
  try {
    return parsedPolicy(policy, options.hasTenants);
  } catch (error) {
    throw new AccessError({ code: 'DENIED' }, `Permission denied: policy ${policy.Name}: ${messageOf(error)}`);
  }
}
