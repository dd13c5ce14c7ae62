import type { JsonObject } from '@tribune/model';
import type { EntryRow, ReadTables } from '@tribune/state-store';
import { NO_NAME, qualify, tenant, type StoredName } from '@tribune/tenancy';
import { ACL_KINDS } from '../kinds';
import type { Owned, TemplateVariables, Token } from './objects';
import { ownerOf } from './ownership';

/** Systems whose tokens a login accepts. */
export const METHOD_TYPES = ['aws-iam', 'jwt', 'kubernetes', 'oidc'] as const;

/** A login that the selector matches gets its token in this namespace. */
export interface NamespaceRule {
  readonly Selector: string;
  readonly BindNamespace: string;
}

/** Consul's JSON, without the indexes. The name of its entry is qualified by its tenant. */
export interface AuthMethod extends Owned {
  readonly Name: string;
  readonly Type: string;
  readonly DisplayName: string;
  readonly Description: string;
  /** Nanoseconds; 0: tokens do not expire. */
  readonly MaxTokenTTL: number;
  readonly TokenLocality: string;
  readonly TokenNameFormat: string;
  readonly Config: JsonObject | null;
  readonly NamespaceRules?: readonly NamespaceRule[] | null | undefined;
}

/** What a login gives to those whom the selector matches. */
export interface BindingRule extends Owned {
  readonly ID: string;
  readonly Description: string;
  readonly AuthMethod: string;
  readonly Selector: string;
  readonly BindType: string;
  readonly BindName: string;
  readonly BindVars?: TemplateVariables | null;
}

export const methodOf = (row: EntryRow): AuthMethod => JSON.parse(row.value) as AuthMethod;
export const ruleOf = (row: EntryRow): BindingRule => JSON.parse(row.value) as BindingRule;

/** Names are compared without regard to case, as in Consul. */
export const authMethodNamed = ({ entries }: ReadTables, name: StoredName): EntryRow | undefined =>
  entries.named(ACL_KINDS.authMethod, name);

/** @param method name of its entry */
export const rulesOf = (tables: ReadTables, method: string): readonly EntryRow[] =>
  tables.entries.ofKind(ACL_KINDS.bindingRule).filter((row) => isOfMethod(tables, methodOfRule(ruleOf(row)), method));

/** Returns the qualified name of the method of a binding rule. */
export const methodOfRule = (rule: BindingRule): StoredName => qualify(ownerOf(rule), rule.AuthMethod);

/** Returns the qualified name of the method that created a token, or '' if none did. */
export const methodOfToken = ({ AuthMethod, AuthMethodNamespace, Partition, Namespace }: Partial<Token>): StoredName =>
  AuthMethod ? qualify(tenant(Partition, AuthMethodNamespace || Namespace), AuthMethod) : NO_NAME;

/**
 * Whether a token or rule belongs to a method. Earlier versions can have stored methods that differ in case only: each keeps its
 * own.
 *
 * @param named the qualified name that the token or rule has for its method
 * @param method name of its entry
 */
export function isOfMethod({ entries }: ReadTables, named: StoredName, method: string): boolean {
  if (named === method) return true;
  return named.toLowerCase() === method.toLowerCase() && !entries.get(ACL_KINDS.authMethod, named);
}
