import { quoteGo } from '@tribune/http-api/text';
import type { Resource } from '../authorizer';

/** What a rule grants: `write` includes `list`, which includes `read`. Only keys have `list`. */
export type Access = 'deny' | 'read' | 'list' | 'write';

/** One rule of a policy: `key_prefix "app/" { policy = "write" }`. */
export interface Rule {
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
export function ruleText({ resource, isPrefix, name, access, intentions }: Rule): string {
  if (UNNAMED.has(resource)) return `${resource} = "${access}"`;
  const more = intentions === undefined ? '' : `, intentions = "${intentions}"`;
  return `${resource}${isPrefix ? '_prefix' : ''} ${quoteGo(name)} { policy = "${access}"${more} }`;
}
