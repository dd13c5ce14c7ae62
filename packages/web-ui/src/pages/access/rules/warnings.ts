import { hclItems, jsonItems } from '../../../../../lib/formats/src/hcl/syntax';
import type { PolicyRules } from '../../../../../lib/acl/src/rules/rule';
import { STANZAS } from '../../../../../lib/acl/src/rules/stanzas';

/** Those of Consul Enterprise, and `identity`, which has no effect any more. */
const OTHERS = /^(partition|namespace|identity)(_prefix)?$|^sentinel$/;

/** Servers store rules of a kind that they do not know, and they have no effect. */
export function unknownKinds(text: string): readonly string[] {
  const items = text.trim().startsWith('{') ? jsonItems(text) : hclItems(text);
  const kinds = new Set(items.map(({ keys }) => keys[0]!.text));
  return [...kinds].filter((kind) => !OTHERS.test(kind) && !STANZAS.some(({ key }) => key === kind));
}

/** Whoever may read a service, but not its nodes, sees no instance. */
export function lacksNodes(rules: PolicyRules): boolean {
  const mayRead = (resource: string): boolean =>
    rules.some((rule) => rule.resource === resource && rule.access !== 'deny');
  return mayRead('service') && !mayRead('node');
}
