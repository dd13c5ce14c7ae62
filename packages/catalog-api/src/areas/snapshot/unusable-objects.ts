import { ACL_KINDS, methodOf, parseRules, policyOf, ruleOf, tenantOfEntry } from '@tribune/acl';
import { entryOf, serviceResolver, type ServiceResolver } from '@tribune/config-entry';
import type { PreparedQuery } from '@tribune/http-api';
import { PREPARED_QUERY } from '@tribune/model';
import { messageOf } from '@tribune/platform';
import { parseInterpolation } from '@tribune/platform/interpolation';
import { hasTenants, type EntryRow, type ReadTables } from '@tribune/state-store';
import { compileTemplate, isTemplate } from '@tribune/state-store/prepared-queries';
import { readable } from '@tribune/tenancy';
import { filterProblem } from '../../http/queries/filter/filter';
import { instanceFilter } from '../health/instance-filter';

/** Throws if a template, filter, selector or rule in the entry does not compile. */
type Compile = (row: EntryRow, isOn: boolean) => void;

const COMPILED: readonly (readonly [kind: string, shown: string, compile: Compile])[] = [
  [PREPARED_QUERY, 'prepared query', compileQuery],
  [serviceResolver.kind, serviceResolver.kind, compileSubsets],
  [ACL_KINDS.policy, 'ACL policy', compilePolicy],
  [ACL_KINDS.bindingRule, 'ACL binding rule', compileBindingRule],
  [ACL_KINDS.authMethod, 'ACL auth method', compileAuthMethod],
];

/** Names the objects of an imported state that would fail when they are used, each with the reason. */
export function unusableObjects(tables: ReadTables): readonly string[] {
  return COMPILED.flatMap(([kind, shown, compile]) =>
    tables.entries.ofKind(kind).flatMap((row) => {
      try {
        compile(row, hasTenants(tables));
        return [];
      } catch (error) {
        return [`${shown} ${readable(row.name)} would not work: ${messageOf(error)}`];
      }
    }),
  );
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

function compileAuthMethod(row: EntryRow): void {
  const { TokenNameFormat, NamespaceRules } = methodOf(row);
  parseInterpolation(TokenNameFormat ?? '');
  for (const { Selector, BindNamespace } of NamespaceRules ?? []) {
    compileSelector(Selector);
    parseInterpolation(BindNamespace);
  }
}

function compileSelector(selector: string): void {
  const problem = selector === '' ? undefined : filterProblem(selector);
  if (problem !== undefined) throw new Error(`Selector is invalid: ${problem}`);
}
