import { quoteGo } from '@tribune/http-api';
import { identityNameProblem, type Owner } from './identities';
import { ObjectError } from '../objects/object-error';
import type { TemplatedPolicy, TemplateVariables } from '../objects/objects';
import { NODE_TEMPLATE, SERVICE_TEMPLATE, templateNamed, type Template } from '../objects/templates';

export interface GivenTemplatedPolicy {
  readonly TemplateName: string;
  readonly TemplateVariables?: TemplateVariables | null;
  readonly Datacenters?: readonly string[] | null;
}

/** Undefined if the template can be completed with these variables. */
export function variablesProblem(
  template: Template,
  variables: TemplateVariables | null | undefined,
): string | undefined {
  if (!template.isNamed) return undefined;
  if (!variables) return oneError('Invalid type. Expected: object, given: null');
  const name = variables.name ?? '';
  if (template.name === SERVICE_TEMPLATE) return identityNameProblem(`service identity ${quoteGo(name)}`, name);
  // With two spaces, as in Consul.
  if (template.name === NODE_TEMPLATE) return identityNameProblem(`node identity ${quoteGo(name)} `, name);
  return name === '' ? oneError('name is required') : undefined;
}

/** As Go prints a list of one error. */
const oneError = (problem: string): string => `1 error occurred:\n\t* ${problem}\n\n`;

/** Each template once for the same variables. */
export function templatedPolicies(given: readonly GivenTemplatedPolicy[], owner: Owner): readonly TemplatedPolicy[] {
  const distinct = new Map<string, TemplatedPolicy>();
  for (const one of given) {
    const template = templateOf(one, owner);
    const key = JSON.stringify([template.name, template.isNamed && one.TemplateVariables?.name]);
    if (!distinct.has(key)) distinct.set(key, complete(one, template));
  }
  return [...distinct.values()];
}

function templateOf({ TemplateName, TemplateVariables }: GivenTemplatedPolicy, owner: Owner): Template {
  if (TemplateName === '')
    throw new ObjectError(`templated policy is missing the template name field on this ${owner}`);
  const isToken = owner === 'token';
  const template = templateNamed(TemplateName);
  if (!template) {
    const unknown = `templated policy with an invalid templated name: ${TemplateName} for this role`;
    throw new ObjectError(isToken ? `no such ACL templated policy with Name ${quoteGo(TemplateName)}` : unknown);
  }
  const problem = variablesProblem(template, TemplateVariables);
  if (problem === undefined) return template;
  const where = isToken
    ? `validation error for templated policy ${quoteGo(TemplateName)}`
    : 'encountered role with invalid templated policy';
  throw new ObjectError(`${where}: ${problem}`);
}

const complete = (
  { TemplateName, TemplateVariables, Datacenters }: GivenTemplatedPolicy,
  { id }: Template,
): TemplatedPolicy => ({
  TemplateID: id,
  TemplateName,
  ...(TemplateVariables && { TemplateVariables: TemplateVariables.name ? { name: TemplateVariables.name } : {} }),
  ...(Datacenters?.length && { Datacenters }),
});
