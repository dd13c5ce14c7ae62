import { quoteGo } from '@tribune/http-api/text';
import type { Rule, Scope } from './rule';

/** A key at the top level of a policy. */
export interface Stanza {
  readonly key: string;
  readonly resource: Rule['resource'];
  readonly isPrefix: boolean;
  /** Whether one value holds for everything: `operator = "read"`. */
  readonly isUnnamed: boolean;
  /** How Consul's error texts print the rule. */
  readonly print: (draft: Draft) => string;
}

/** A rule as written. */
export interface Draft {
  readonly stanza: Stanza;
  readonly name: string;
  readonly policy: Word;
  readonly intentions: Word;
  readonly scope?: Scope;
}

/** A value as written; '' if it is missing. */
export interface Word {
  readonly text: string;
  /** Offset in the text; that of the rule if the value is missing. */
  readonly at: number;
}

type Printed = readonly [type: string, nameField: string, hasMore?: boolean];

/** In the order in which Consul checks them: of several mistakes the first is reported. */
export const STANZAS: readonly Stanza[] = [
  unnamed('acl'),
  ...named('agent', ['AgentRule', 'Node']),
  ...named('key', ['KeyRule', 'Prefix', true]),
  ...named('node', ['NodeRule', 'Name', true]),
  ...named('service', ['ServiceRule', 'Name', true]),
  ...named('session', ['SessionRule', 'Node']),
  ...named('event', ['EventRule', 'Event']),
  ...named('query', ['PreparedQueryRule', 'Prefix']),
  unnamed('keyring'),
  unnamed('operator'),
  unnamed('mesh'),
  unnamed('peering'),
];

/** With tenants, `policy = "write"` is a rule about the namespace itself. */
export const TENANT_STANZAS: readonly Stanza[] = [...STANZAS, { ...unnamed('namespace'), key: 'policy' }];

function unnamed(resource: Rule['resource']): Stanza {
  return { key: resource, resource, isPrefix: true, isUnnamed: true, print: ({ policy }) => quoteGo(policy.text) };
}

function named(resource: Rule['resource'], printed: Printed): readonly Stanza[] {
  const print = (draft: Draft): string => printRule(draft, printed);
  const exact = { key: resource, resource, isPrefix: false, isUnnamed: false, print };
  return [exact, { ...exact, key: `${resource}_prefix`, isPrefix: true }];
}

/** As `%#v` in Go. */
function printRule({ stanza, name, policy, intentions }: Draft, [type, nameField, hasMore]: Printed): string {
  const fields = [`${nameField}:${quoteGo(name)}`, `Policy:${quoteGo(policy.text)}`];
  if (stanza.resource === 'service') fields.push(`Intentions:${quoteGo(intentions.text)}`);
  if (hasMore) fields.push('EnterpriseRule:acl.EnterpriseRule{}');
  return `&acl.${type}{${fields.join(', ')}}`;
}
