import { BoundedMap, declareSize } from '@tribune/platform';
import type { Tenant } from '@tribune/tenancy';
import { groupBy } from '../rules/group-by';
import type { Access, PolicyRules, Rule } from '../rules/rule';

export interface Policy {
  readonly id: string;
  readonly name: string;
  readonly rules: PolicyRules;
  /** @default the default tenant */
  readonly tenant?: Tenant | undefined;
  /** It is a default of the token's namespace, and decides only where the token's own policies are silent. */
  readonly isDefault?: boolean | undefined;
}

/** A rule that can decide about names, and the policy it is from. */
export interface Decider {
  readonly rule: Rule;
  readonly policy: Policy;
  /** That of the rule, except for intentions. */
  readonly access: Access;
  /** The access is that which the rule states for intentions. */
  readonly isStated?: boolean;
}

const LEVELS = { deny: 0, read: 1, list: 2, write: 3 } as const;
/** Of two rules for the same name, deny comes before write before list before read. */
const PRECEDENCE = { read: 0, list: 1, write: 2, deny: 3 } as const;

/** A rule that states the access to intentions comes before one that only implies it. */
const rankOf = ({ rule, access, isStated }: Decider): number =>
  isStated ? PRECEDENCE.deny + 1 + PRECEDENCE[access] : PRECEDENCE[rule.access];

/** Compares two rules for the same name. Of equal ones, the same policy explains a decision whatever their order. */
export function outranks(one: Decider, other: Decider): boolean {
  const lead = rankOf(one) - rankOf(other);
  return lead > 0 || (lead === 0 && one.policy.id < other.policy.id);
}

export const grants = (access: Access, permission: Access): boolean => LEVELS[access] >= LEVELS[permission];

/** Remembered names of a table, and their length: at most a megabyte. */
const REMEMBERED_MAX = declareSize({ name: 'acl.rememberedNames', default: 4096, min: 2 });
const REMEMBERED_LENGTH_MAX = 128;
/** Tables that remember names at the same time: there are many for each set of policies. */
const REMEMBERING_MAX = declareSize({ name: 'acl.rememberingTables', default: 64, min: 2 });
/** With so few lengths of prefixes, a search is as fast as a look into the memory. */
const LENGTHS_SEARCHED = 2;

type Names = BoundedMap<string, Decider | undefined>;
/** The table that began to remember first is emptied to make room, and begins again when it is asked. */
const remembering = new BoundedMap<WeakRef<Names>, true>({
  sizeMax: REMEMBERING_MAX,
  onEvict: (_, names) => names.deref()?.clear(),
});

/** The rules for one resource. A rule for exactly a name comes before prefixes, and a longer prefix before a shorter one. */
export class RuleTable {
  private readonly exact = new Map<string, Decider>();
  private readonly prefixes = new Map<string, Decider>();
  /** Lengths of the prefixes, the longest first. */
  private readonly lengths: readonly number[];
  private remembered: Names | undefined;
  private byAccess: Partial<Record<Access, readonly Decider[]>> | undefined;

  constructor(deciders: Iterable<Decider>) {
    for (const decider of deciders) this.add(decider);
    const lengths = new Set<number>();
    for (const prefix of this.prefixes.keys()) lengths.add(prefix.length);
    this.lengths = [...lengths].sort((a, b) => b - a);
  }

  /** The rules with this access that are left after merging. */
  with(access: Access): readonly Decider[] {
    this.byAccess ??= Object.fromEntries(
      groupBy([...this.exact.values(), ...this.prefixes.values()], (one) => one.access),
    );
    return this.byAccess[access] ?? [];
  }

  /** The rule for the same name or prefix. */
  like({ isPrefix, name }: Pick<Rule, 'isPrefix' | 'name'>): Decider | undefined {
    return this.rulesLike(isPrefix).get(name);
  }

  /** Whether these rules decide about every name that another rule is about. */
  covers(rule: Rule): boolean {
    return this.like(rule) !== undefined || this.searchPrefix(rule.name) !== undefined;
  }

  /** The rule that decides about a name. */
  find(name: string): Decider | undefined {
    return this.exact.get(name) ?? this.findPrefix(name);
  }

  /** The rule with the longest prefix of a name. */
  findPrefix(name: string): Decider | undefined {
    if (this.lengths.length <= LENGTHS_SEARCHED || name.length > REMEMBERED_LENGTH_MAX) return this.searchPrefix(name);
    const remembered: Names = (this.remembered ??= new BoundedMap({ sizeMax: REMEMBERED_MAX }));
    const known = remembered.get(name);
    if (known !== undefined || remembered.has(name)) return known;
    const found = this.searchPrefix(name);
    if (remembered.size === 0) remembering.set(new WeakRef(remembered), true);
    remembered.set(name, found);
    return found;
  }

  private searchPrefix(name: string): Decider | undefined {
    for (const length of this.lengths) {
      const found = length <= name.length ? this.prefixes.get(name.slice(0, length)) : undefined;
      if (found) return found;
    }
    return undefined;
  }

  private rulesLike(isPrefix: boolean): Map<string, Decider> {
    return isPrefix ? this.prefixes : this.exact;
  }

  private add(decider: Decider): void {
    const { isPrefix, name } = decider.rule;
    const rules = this.rulesLike(isPrefix);
    const before = rules.get(name);
    if (!before || outranks(decider, before)) rules.set(name, decider);
  }
}
