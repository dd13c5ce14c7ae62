import { ACL_KINDS, methodOf, parseRules, policyOf, ruleOf, tenantOfEntry } from '@tribune/acl';
import { entryOf, serviceResolver, type ServiceResolver } from '@tribune/config-entry';
import { parseInterpolation } from '@tribune/formats/interpolation';
import type { PreparedQuery } from '@tribune/http-api';
import { PREPARED_QUERY } from '@tribune/model';
import { messageOf, systemClock } from '@tribune/platform';
import { hasTenants, type EntryRow, type ReadTables } from '@tribune/state-store';
import { compileTemplate, isTemplate } from '@tribune/state-store/prepared-queries';
import { readable } from '@tribune/tenancy';
import { filterProblem } from '../../../core/queries/filter/filter';
import { Verifiers } from '../acl/login/auth-methods';
import { ProviderError } from '../acl/login/jwt-verifier';
import { instanceFilter } from '../health/instance-filter';

/** Throws if a template, filter, selector, rule or verifier in the entry does not compile. */
type Compile = (row: EntryRow, isOn: boolean) => void | Promise<void>;

const COMPILED: readonly (readonly [kind: string, shown: string, compile: Compile])[] = [
  [PREPARED_QUERY, 'prepared query', compileQuery],
  [serviceResolver.kind, serviceResolver.kind, compileSubsets],
  [ACL_KINDS.policy, 'ACL policy', compilePolicy],
  [ACL_KINDS.bindingRule, 'ACL binding rule', compileBindingRule],
  [ACL_KINDS.authMethod, 'ACL auth method', compileAuthMethod],
];

/** Each auth method can wait for its identity provider. */
const CONCURRENCY = 16;

export interface UnusableObjects {
  readonly problems: readonly string[];
  /** These auth methods have failed here, but the servers may reach their identity providers. */
  readonly warnings: readonly string[];
}

/** Names the objects of an imported state that would fail when they are used, each with the reason. */
export async function unusableObjects(tables: ReadTables): Promise<UnusableObjects> {
  const [problems, warnings] = [[] as string[], [] as string[]];
  for (const [kind, shown, compile] of COMPILED) {
    const rows = tables.entries.ofKind(kind);
    for (let from = 0; from < rows.length; from += CONCURRENCY) {
      const batch = rows.slice(from, from + CONCURRENCY);
      const results = await Promise.allSettled(batch.map(async (row) => compile(row, hasTenants(tables))));
      for (const [at, result] of results.entries()) {
        if (result.status === 'fulfilled') continue;
        const [name, reason] = [`${shown} ${readable(batch[at]!.name)}`, messageOf(result.reason)];
        if (result.reason instanceof ProviderError) warnings.push(`${name} fails from this machine: ${reason}`);
        else problems.push(`${name} would not work: ${reason}`);
      }
    }
  }
  return { problems, warnings };
}

function compileQuery({ value }: EntryRow): void {
  const query = JSON.parse(value) as PreparedQuery;
  if (isTemplate(query)) compileTemplate(query);
}

function compileSubsets(row: EntryRow, isOn: boolean): void {
  const { Subsets } = entryOf(row) as ServiceResolver;
  for (const { Filter } of Object.values(Subsets ?? {})) if (Filter !== '') instanceFilter(Filter, isOn);
}

function compilePolicy(row: EntryRow, isOn: boolean): void {
  parseRules(policyOf(row).Rules, { allowsRepeated: true, tenant: isOn ? tenantOfEntry(row) : undefined });
}

function compileBindingRule(row: EntryRow): void {
  const { Selector, BindName, BindVars } = ruleOf(row);
  compileSelector(Selector);
  for (const template of [BindName, BindVars?.name ?? '']) parseInterpolation(template);
}

async function compileAuthMethod(row: EntryRow): Promise<void> {
  const { TokenNameFormat, NamespaceRules } = methodOf(row);
  parseInterpolation(TokenNameFormat ?? '');
  for (const { Selector, BindNamespace } of NamespaceRules ?? []) {
    compileSelector(Selector);
    parseInterpolation(BindNamespace);
  }
  await new Verifiers(systemClock).create(methodOf(row));
}

function compileSelector(selector: string): void {
  const problem = selector === '' ? undefined : filterProblem(selector);
  if (problem !== undefined) throw new Error(`Selector is invalid: ${problem}`);
}
