import { HclError, hclItems, jsonItems, placeOf, type HclItem } from '@tribune/formats/hcl';
import type { Tenant } from '@tribune/tenancy';
import { needsTenants, scopedDrafts } from './blocks';
import { draftsOf } from './drafts';
import { reachProblem } from './reach';
import { ruleText, type Access, type PolicyRules, type Rule } from './rule';
import { invalidAt, unreadable, unreadableAt } from './rules-error';
import type { Draft } from './stanzas';

/** Characters of a policy: 10,000 rules need about half of it. */
export const RULES_LENGTH_MAX = 1024 * 1024;

export interface RulesOptions {
  /**
   * Accepts `acl = "read" acl = "write"` in HCL, where the last one counts. For policies that are stored already: earlier
   * releases of Consul did not refuse them.
   */
  readonly allowsRepeated?: boolean;
  /** The tenant of the policy. Without it, partition and namespace blocks are unknown keys, as in Consul's community edition. */
  readonly tenant?: Tenant | undefined;
}

/**
 * Reads the rules of a policy: HCL or, if the text begins with a brace, JSON. As in Consul, unknown keys and the former
 * `identity` rules have no effect. Throws RulesError.
 */
export function parseRules(text: string, { allowsRepeated = false, tenant }: RulesOptions = {}): PolicyRules {
  if (text.length > RULES_LENGTH_MAX) throw unreadable(`longer than ${RULES_LENGTH_MAX} characters`);
  const items = readItems(text);
  if (!isJson(text) && !allowsRepeated) refuseRepeated(text, items);
  return draftsIn(text, items, tenant).flatMap((draft) => scopedRule(text, draft) ?? []);
}

/** Throws RulesError unless a policy of this tenant can have these rules. */
export function checkRules(text: string, tenant: Tenant | undefined): void {
  const rules = parseRules(text, { tenant });
  const rule = tenant && rules.find((one) => reachProblem(one, tenant) !== undefined);
  if (!rule) return;
  const printed = ruleText(rule);
  const { policy } = draftOfRule(text, printed, tenant)!;
  throw invalidAt(text, policy.at, `Invalid rule ${printed}: ${reachProblem(rule, tenant)}`);
}

/** Whether a policy has rules that take effect only with tenants. */
export function hasBlocks(text: string): boolean {
  try {
    return readItems(text).some(needsTenants);
  } catch {
    return false;
  }
}

/** The line of a policy on which a rule, as {@link ruleText} prints it, grants or denies. Undefined if the policy does not have it. */
export function lineOfRule(text: string, printed: string, tenant?: Tenant): number | undefined {
  const draft = draftOfRule(text, printed, tenant);
  return draft && placeOf(text, draft.policy.at).line;
}

const draftOfRule = (text: string, printed: string, tenant: Tenant | undefined): Draft | undefined =>
  draftsIn(text, readItems(text), tenant).findLast((one) => {
    const rule = scopedRule(text, one);
    return rule !== undefined && ruleText(rule) === printed;
  });

const draftsIn = (text: string, items: readonly HclItem[], tenant: Tenant | undefined): readonly Draft[] =>
  tenant ? scopedDrafts(text, items) : draftsOf(text, items);

function scopedRule(text: string, draft: Draft): Rule | undefined {
  const rule = ruleOf(text, draft);
  return rule && draft.scope ? { ...rule, ...draft.scope } : rule;
}

const isJson = (text: string): boolean => /^\s*\{/.test(text);

function readItems(text: string): readonly HclItem[] {
  try {
    return isJson(text) ? jsonItems(text) : hclItems(text);
  } catch (thrown) {
    if (!(thrown instanceof HclError)) throw thrown;
    throw unreadable(thrown.message, { line: thrown.detail.line, column: thrown.detail.column });
  }
}

/** Blocks may be repeated, arguments may not: the first or the last of two would have no effect. */
function refuseRepeated(text: string, items: readonly HclItem[]): void {
  const seen = new Set<string>();
  for (const { keys, isAssigned, value } of items) {
    const { text: key, at } = keys[0]!;
    if (isAssigned && seen.has(key)) {
      throw unreadableAt(text, at, `The argument "${key}" was already set. Each argument can only be defined once`);
    }
    if (isAssigned) seen.add(key);
    if (value.kind === 'object') refuseRepeated(text, value.items);
  }
}

function ruleOf(text: string, draft: Draft): Rule | undefined {
  const { stanza, name, policy, intentions } = draft;
  const { resource, isPrefix } = stanza;
  if (stanza.isUnnamed && policy.text === '') return undefined;
  const access = accessOf(policy.text, resource === 'key');
  if (!access) throw invalidAt(text, policy.at, `Invalid ${stanza.key} policy: ${stanza.print(draft)}`);
  // Consul accepts it, but it grants nothing there. `Deny` does deny here.
  if (stanza.isUnnamed && access !== 'deny' && access !== policy.text) return undefined;
  if (intentions.text === '') return { resource, isPrefix, name, access };
  const forIntentions = accessOf(intentions.text, false);
  if (forIntentions) return { resource, isPrefix, name, access, intentions: forIntentions };
  throw invalidAt(text, intentions.at, `Invalid ${stanza.key} intentions policy: ${stanza.print(draft)}`);
}

function accessOf(value: string, hasList: boolean): Access | undefined {
  const access = value.toLowerCase();
  if (access === 'list') return hasList ? access : undefined;
  return access === 'deny' || access === 'read' || access === 'write' ? access : undefined;
}
