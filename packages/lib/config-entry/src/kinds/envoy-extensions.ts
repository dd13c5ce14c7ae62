import { accessLoggingProblem } from '../extensions/access-logging';
import type { ArgumentsCheck } from '../extensions/arguments';
import { awsLambdaProblem } from '../extensions/aws-lambda';
import { extAuthzProblem } from '../extensions/ext-authz';
import { luaProblem } from '../extensions/lua';
import { propertyOverrideProblem } from '../extensions/property-override';
import { constraintProblem } from '../extensions/version-constraint';
import { wasmProblem } from '../extensions/wasm';
import type { EnvoyExtension } from './proxy-settings';

const BUILT_IN: ReadonlyMap<string, ArgumentsCheck> = new Map([
  ['builtin/aws/lambda', awsLambdaProblem],
  ['builtin/ext-authz', extAuthzProblem],
  ['builtin/lua', luaProblem],
  ['builtin/otel-access-logging', accessLoggingProblem],
  ['builtin/property-override', propertyOverrideProblem],
  ['builtin/wasm', wasmProblem],
]);

/** One problem for each extension that cannot be used. */
export const extensionProblems = (extensions: readonly EnvoyExtension[] | null): readonly string[] =>
  (extensions ?? []).flatMap((extension, index) => {
    const problem = extensionProblem(extension);
    return problem === undefined ? [] : [`invalid EnvoyExtensions[${index}]${problem}`];
  });

/** The text continues the place of the extension. */
function extensionProblem({ Name, Arguments, EnvoyVersion, ConsulVersion }: EnvoyExtension): string | undefined {
  if (Name === '') return ': Name is required';
  for (const [title, constraint] of Object.entries({ EnvoyVersion, ConsulVersion })) {
    const problem = constraintProblem(constraint);
    if (problem !== undefined) return `.${title}: ${problem}`;
  }
  const check = BUILT_IN.get(Name);
  const problem = check ? check(Arguments ?? {}) : `name ${JSON.stringify(Name)} is not a built-in extension`;
  return problem === undefined ? undefined : `[${Name}]: ${problem}`;
}
