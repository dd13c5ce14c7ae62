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
}

/** Authorizers, one for all tokens with the same set of policies. */
export class SharedRules {
  private readonly byPrivileges = new BoundedMap<string, Rules>({
    sizeMax: SETS_MAX,
    onEvict: (rules) => (rules.isCurrent = false),
  });
  private readonly byPolicies = new BoundedMap<string, Authorizer>({ sizeMax: SETS_MAX });

  constructor(
    private readonly datacenter: string,
    private readonly options: AuthorizerOptions,
  ) {}

  of(tables: ReadTables, privileges: LinkedPrivileges): Rules {
    const key = keyOf(privileges);
    const known = this.byPrivileges.get(key);
    if (known) return known;
    const set = policySet(tables, privileges, this.datacenter);
    const { dependsOn } = set;
    const options = hasTenants(tables) ? { ...this.options, hasTenants: true } : this.options;
    const source = { policies: textsOf(set), options };
    const rules = {
      authorizer: this.authorizer(hashesOf(set), source),
      source,
      isCurrent: true,
      dependsOn,
      changedAt: lastChange(tables, dependsOn),
    };
    this.byPrivileges.set(key, rules);
    return rules;
  }

  /** This policy, role or namespace has changed. */
  changed(entry: string): void {
    for (const [key, { dependsOn }] of this.byPrivileges) if (dependsOn.has(entry)) this.end(key);
  }

  /** Tenants were turned on, or a restore has turned them off. */
  endAll(): void {
    for (const key of this.byPrivileges.keys()) this.end(key);
    this.byPolicies.clear();
  }

  /** Whoever has these rules must ask again: from now on nobody would tell them of changes. */
  private end(key: string): void {
    this.byPrivileges.get(key)!.isCurrent = false;
    this.byPrivileges.delete(key);
  }

  private authorizer(key: string, { policies, options }: Source): Authorizer {
    const known = this.byPolicies.get(key);
    if (known) return known;
    const made = createAuthorizer(
      policies.map((policy) => withRules(policy, options)),
      options,
    );
    this.byPolicies.set(key, made);
    return made;
  }
}

const textsOf = ({ policies, defaults }: PolicySet): readonly PolicyText[] => [
  ...policies.map(policyText),
  ...defaults.map((policy) => ({ ...policyText(policy), isDefault: true })),
];

const hashesOf = ({ policies, defaults }: PolicySet): string =>
  JSON.stringify(
    [policies, defaults].map((some) =>
      some.map((one) => [one.ID, one.Hash, one.Partition, one.Namespace, one.HasBlocks]),
    ),
  );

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
