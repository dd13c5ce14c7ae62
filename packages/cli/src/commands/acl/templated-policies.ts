import { CommandError } from '../../errors/command-error';
import { readFileValue } from '../../terminal/read-argument';
import type { TemplatedPolicy, TemplateVariables } from './objects';

export interface GivenTemplates {
  readonly name: string;
  readonly file: string;
  /** `NAME:VALUE` */
  readonly variables: readonly string[];
}

export async function templatedPolicies({
  name,
  file,
  variables,
}: GivenTemplates): Promise<readonly TemplatedPolicy[]> {
  const named = name === '' ? [] : [{ TemplateName: name, TemplateVariables: variablesFrom(variables.map(pair)) }];
  return file === '' ? named : [...named, ...(await fromFile(file))];
}

function pair(given: string): readonly [string, string] {
  const [name, value, ...rest] = given.split(':');
  if (name === undefined || value === undefined || rest.length > 0)
    throw new CommandError(`malformed -var argument: ${JSON.stringify(given)}, expecting VariableName:Value`);
  return [name, value];
}

/** The only variable of 1.22 is the name. As in Consul, others are ignored. */
export function variablesFrom(pairs: readonly (readonly [string, unknown])[]): TemplateVariables | undefined {
  if (pairs.length === 0) return undefined;
  const name = pairs.findLast(([key]) => key.toLowerCase() === 'name')?.[1];
  return { Name: typeof name === 'string' ? name : '' };
}

/** `TemplatedPolicy "builtin/service" { Name = "web" }`, in HCL or JSON. */
async function fromFile(path: string): Promise<readonly TemplatedPolicy[]> {
  const text = await readFileValue(path).catch((error: Error) => {
    throw new CommandError(error.message);
  });
  const { readSource } = require('@tribune/config') as typeof import('@tribune/config');
  const reading = readSource({ name: path, format: 'hcl', text: text.toString() });
  if ('problem' in reading) throw new CommandError(`${path}: ${reading.problem}`);
  return objects(reading.tree['TemplatedPolicy']).flatMap((blocks) =>
    Object.entries(blocks).flatMap(([TemplateName, uses]) =>
      objects(uses).map((variables) => ({
        TemplateName,
        TemplateVariables: variablesFrom(Object.entries(variables)) ?? { Name: '' },
      })),
    ),
  );
}

/** A block that occurs once is an object, one that occurs several times a list. */
const objects = (value: unknown): readonly Readonly<Record<string, unknown>>[] =>
  (Array.isArray(value) ? value : [value]).filter(
    (one): one is Readonly<Record<string, unknown>> => typeof one === 'object' && one !== null,
  );

/** Both at once could name the same templated policy with different variables. */
export function refuseBoth({ name, file }: GivenTemplates, kind: 'token' | 'role'): void {
  if (name !== '' && file !== '')
    throw new CommandError(
      `Cannot combine the use of templated-policy flag with templated-policy-file. To create a ${kind} with a single templated policy and simple use case, use -templated-policy. For multiple templated policies and more complicated use cases, use -templated-policy-file`,
    );
}
