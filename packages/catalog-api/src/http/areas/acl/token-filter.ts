import { methodOfToken, SERVICE_TEMPLATE, tokenOf, tokensLinkedTo, type Token } from '@tribune/acl';
import type { Query } from '@tribune/platform/http';
import { serverError } from '@tribune/platform/http-error';
import { malformedUuid, type EntryRow, type ReadTables } from '@tribune/state-store';
import { tenantOf } from '@tribune/tenancy';

type Test = (token: Token, value: string) => boolean;

const hasLink =
  (member: 'Policies' | 'Roles'): Test =>
  (token, id) =>
    !!token[member]?.some(({ ID }) => ID.toLowerCase() === id);

const isForService: Test = ({ ServiceIdentities = [], TemplatedPolicies = [] }, name) =>
  ServiceIdentities.some(({ ServiceName }) => ServiceName === name) ||
  TemplatedPolicies.some((one) => one.TemplateName === SERVICE_TEMPLATE && one.TemplateVariables?.name === name);

const TESTS: Readonly<Record<string, Test>> = {
  policy: hasLink('Policies'),
  role: hasLink('Roles'),
  authmethod: ({ AuthMethod = '' }, name) => AuthMethod.toLowerCase() === name,
  servicename: isForService,
};

export interface TokenFilter {
  readonly isSelected: (row: EntryRow) => boolean;
  /** Returns some tokens, among which are all that are selected. */
  readonly candidates?: () => readonly EntryRow[];
}

/** Which tokens a list contains: those with a policy, a role, an auth method or a service. */
export function tokenFilter(query: Query, tables: ReadTables): TokenFilter {
  const given = Object.keys(TESTS).filter((name) => query.get(name) !== '');
  if (given.length > 1)
    throw serverError('can only filter by one of policy, role, serviceName, or methodName at a time');
  const [name] = given;
  if (name === undefined) return { isSelected: () => true };
  const value = query.get(name).toLowerCase();
  const malformed = name === 'policy' || name === 'role' ? malformedUuid(value) : undefined;
  if (malformed !== undefined) throw serverError(`failed acl token lookup: ${malformed}`);
  const namespace = name === 'authmethod' ? query.get('authmethod-ns').toLowerCase() : '';
  const isOfNamespace = (token: Token): boolean =>
    namespace === '' || tenantOf(methodOfToken(token)).namespace === namespace;
  return {
    isSelected: (row) => TESTS[name]!(tokenOf(row), value) && isOfNamespace(tokenOf(row)),
    candidates: () => tokensLinkedTo(tables, value),
  };
}
