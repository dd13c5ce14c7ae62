import { messageOf } from '@tribune/platform';
import { latestEntryIndex, type ReadTables } from '@tribune/state-store';
import { AccessError } from '../access-error';
import type { Authorizer } from '../authorizer';
import { createAuthorizer, type AuthorizerOptions } from '../decisions/create-authorizer';
import type { Policy } from '../objects/objects';
import { parseRules } from '../rules/parse-rules';
import { entryNamed, policySet, type LinkedPrivileges } from './policy-set';

/**
 * This many distinct sets of privileges are remembered, as many as tokens. Each agent can have a set of its own, and above the limit
 * their open streams would push out one another's rules all the time.
 */
const SETS_MAX = 16_384;

/** What the tokens with the same policies, roles and identities have in common. */
export interface Rules {
  readonly authorizer: Authorizer;
  /** What the authorizer is made of; absent for the tokens of servers. */
  readonly source?: { readonly policies: readonly Policy[]; readonly options: AuthorizerOptions };
  /** False once one of the policies or roles has changed. */
  isCurrent: boolean;
  readonly dependsOn: ReadonlySet<string>;
  /** The revision at which one of them was last changed. */
  readonly changedAt: number;
}

/** Authorizers, one for all tokens with the same set of policies. */
export class SharedRules {
  private readonly byPrivileges = new Map<string, Rules>();
  private readonly byPolicies = new Map<string, Authorizer>();

  constructor(
    private readonly datacenter: string,
    private readonly options: AuthorizerOptions,
  ) {}

  of(tables: ReadTables, privileges: LinkedPrivileges): Rules {
    const key = keyOf(privileges);
    const known = this.byPrivileges.get(key);
    if (known) return known;
    if (this.byPrivileges.size >= SETS_MAX) this.end(this.byPrivileges.keys().next().value!);
    const { policies, dependsOn } = policySet(tables, privileges, this.datacenter);
    const rules = {
      authorizer: this.authorizer(policies),
      source: { policies, options: this.options },
      isCurrent: true,
      dependsOn,
      changedAt: lastChange(tables, dependsOn),
    };
    this.byPrivileges.set(key, rules);
    return rules;
  }

  /** This policy or role has changed. */
  changed(entry: string): void {
    for (const [key, { dependsOn }] of this.byPrivileges) if (dependsOn.has(entry)) this.end(key);
  }

  /** Whoever has these rules must ask again: from now on nobody would tell them of changes. */
  private end(key: string): void {
    this.byPrivileges.get(key)!.isCurrent = false;
    this.byPrivileges.delete(key);
  }

  private authorizer(policies: readonly Policy[]): Authorizer {
    const key = policies.map(({ ID, Hash }) => `${ID} ${Hash}`).join();
    const known = this.byPolicies.get(key);
    if (known) return known;
    if (this.byPolicies.size >= SETS_MAX) this.byPolicies.delete(this.byPolicies.keys().next().value!);
    const made = createAuthorizer(policies.map(withRules), this.options);
    this.byPolicies.set(key, made);
    return made;
  }
}

/** A missing entry may have been deleted at the last change of its kind. */
function lastChange(tables: ReadTables, entryKeys: ReadonlySet<string>): number {
  const revisions = [...entryKeys].map((key) => {
    const [kind, name] = entryNamed(key);
    return tables.entries.get(kind, name)?.modifyIndex ?? latestEntryIndex(tables, [kind]);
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
  ]);

/** A policy that cannot be read refuses everything to its tokens: it may contain a `deny`. */
function withRules({ ID, Name, Rules }: Policy): Parameters<typeof createAuthorizer>[0][number] {
  try {
    return { id: ID, name: Name, rules: parseRules(Rules, { allowsRepeated: true }) };
  } catch (error) {
    throw new AccessError({ code: 'DENIED' }, `Permission denied: policy ${Name}: ${messageOf(error)}`);
  }
}
