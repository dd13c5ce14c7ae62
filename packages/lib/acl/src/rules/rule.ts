import { quoteGo } from '@tribune/http-api/text';
import type { Resource } from '../authorizer';

/** What a rule grants: `write` includes `list`, which includes `read`. Only keys have `list`. */
export type Access = 'deny' | 'read' | 'list' | 'write';

/** The label of a block such as `namespace_prefix "team-" { … }`, in lower case. */
export interface Selector {
  readonly name: string;
  readonly isPrefix: boolean;
}

/** The blocks around a rule. Where one is absent, the rule holds for the policy's own partition or namespace. */
export interface Scope {
  readonly partition?: Selector;
  readonly namespace?: Selector;
}

/** One rule of a policy: `key_prefix "app/" { policy = "write" }`. */
export interface Rule extends Scope {
  /** Rules for intentions are part of the rules for services. */
  readonly resource: Exclude<Resource, 'intention'>;
  /** For all names that begin with `name`. Rules for resources without names, such as `operator`, have the prefix ''. */
  readonly isPrefix: boolean;
  readonly name: string;
  readonly access: Access;
  /** For intentions whose destination is this service. Without it `access` decides. */
  readonly intentions?: Access;
}

/** The rules of a policy in no particular order; several may have the same name. */
export type PolicyRules = readonly Rule[];

/** Resources with one rule for everything. */
export const UNNAMED: ReadonlySet<Resource> = new Set<Resource>(['acl', 'keyring', 'mesh', 'operator', 'peering']);

/** The rule as it stands in a policy. */
export const ruleText = (rule: Rule): string =>
  inBlock('partition', rule.partition, inBlock('namespace', rule.namespace, unscopedText(rule)));

const inBlock = (key: keyof Scope, selector: Selector | undefined, body: string): string =>
  selector ? `${key}${selector.isPrefix ? '_prefix' : ''} ${quoteGo(selector.name)} { ${body} }` : body;

/** Returns the rule without the blocks around it. */
export function unscopedText({ resource, isPrefix, name, access, intentions }: Rule): string {
  if (resource === 'namespace') return `policy = "${access}"`;
  if (UNNAMED.has(resource)) return `${resource} = "${access}"`;
  const more = intentions === undefined ? '' : `, intentions = "${intentions}"`;
  return `${resource}${isPrefix ? '_prefix' : ''} ${quoteGo(name)} { policy = "${access}"${more} }`;
}
