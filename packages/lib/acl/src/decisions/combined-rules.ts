import type { Access, Rule } from '../rules/rule';
import { grants, outranks, type Decider, type RuleTable } from './rule-table';

const ASCENDING: readonly Access[] = ['deny', 'read', 'list', 'write'];
const DESCENDING = ASCENDING.toReversed();
const EVERYTHING = { isPrefix: true, name: '' };

/**
 * The rules of a token for one resource. They decide as if they were merged into one table, but stay in tables that other tokens
 * share. A rule is in force unless another one for the same name outranks it in its layer, or an earlier layer covers it.
 */
export class CombinedRules {
  /** Most tokens have only one table for a resource. */
  private readonly only: RuleTable | undefined;
  private extremes: { readonly lowest: Decider | undefined; readonly highest: Decider | undefined } | undefined;

  /** @param layers the tables of each layer, none of which is empty */
  constructor(private readonly layers: readonly (readonly RuleTable[])[]) {
    this.only = layers.length === 1 && layers[0]!.length === 1 ? layers[0]![0] : undefined;
  }

  get isEmpty(): boolean {
    return this.layers.length === 0;
  }

  /** The rule that decides about a name. */
  find(name: string): Decider | undefined {
    return this.only ? this.only.find(name) : this.best((table) => table.find(name));
  }

  /** The rule that decides whether a permission holds for all names: one that refuses it, or the rule for everything. */
  forAll(permission: Access): Decider | undefined {
    const { lowest } = this.range();
    return lowest && !grants(lowest.access, permission) ? lowest : this.forEverything();
  }

  /** The rule that decides whether a permission holds for any name: one that grants it, or the rule for everything. */
  forAny(permission: Access): Decider | undefined {
    const { highest } = this.range();
    return highest && grants(highest.access, permission) ? highest : this.forEverything();
  }

  /** The rule that decides whether a permission holds for all names with a prefix. */
  forTree(prefix: string, permission: Access): Decider | undefined {
    const base = this.best((table) => table.findPrefix(prefix));
    if (base && !grants(base.access, permission)) return base;
    const refusing = ASCENDING.filter((access) => !grants(access, permission));
    return this.firstInForce(refusing, prefix) ?? base;
  }

  private range(): NonNullable<CombinedRules['extremes']> {
    return (this.extremes ??= { lowest: this.firstInForce(ASCENDING), highest: this.firstInForce(DESCENDING) });
  }

  private forEverything(): Decider | undefined {
    return this.best((table) => table.like(EVERYTHING));
  }

  /** Returns the most specific of the rules that the tables of a layer offer, from the first layer that offers any. */
  private best(offer: (table: RuleTable) => Decider | undefined): Decider | undefined {
    for (const tables of this.layers) {
      let best: Decider | undefined;
      for (const table of tables) {
        const found = offer(table);
        if (found && (!best || precedes(found, best))) best = found;
      }
      if (best) return best;
    }
    return undefined;
  }

  /** Returns a rule with the first of these accesses that any rule in force below the prefix has. */
  private firstInForce(accesses: readonly Access[], prefix = ''): Decider | undefined {
    for (const access of accesses) {
      for (const [at, tables] of this.layers.entries()) {
        for (const table of tables) {
          const found = table.with(access).find((one) => one.rule.name.startsWith(prefix) && this.isInForce(one, at));
          if (found) return found;
        }
      }
    }
    return undefined;
  }

  private isInForce(decider: Decider, layer: number): boolean {
    const overrides = (table: RuleTable, at: number): boolean =>
      at < layer ? table.covers(decider.rule) : outranks(table.like(decider.rule) ?? decider, decider);
    return !this.layers.some((tables, at) => at <= layer && tables.some((table) => overrides(table, at)));
  }
}

/** Compares two rules that match the same name. */
function precedes(one: Decider, other: Decider): boolean {
  const lead = specificity(one.rule) - specificity(other.rule);
  return lead > 0 || (lead === 0 && outranks(one, other));
}

const specificity = ({ isPrefix, name }: Rule): number => (isPrefix ? name.length : Number.MAX_SAFE_INTEGER);
