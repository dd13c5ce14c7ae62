import { readFileSync } from 'node:fs';
import { V8_TUNING_VARIABLE } from '@tribune/platform';
import { CodedError } from '@tribune/platform/coded-error';
import { fileErrorText } from '@tribune/platform/file-error';
import { CLOUD_METADATA_VARIABLE } from '@tribune/platform/metadata-variable';
import { exactText } from '../hcl/file-text';
import { flagWordsOf } from './go-flags';

/** One option of a standalone service: `--grpc-address` on the command line, `TRIBUNE_GRPC_ADDRESS` in the environment. */
export interface OptionSpec {
  readonly help: string;
  /** Without one, the option is required. */
  readonly default?: string;
  /** Where to find another service: `host:port` or `unix:path`, or several of them with commas between. */
  readonly format?: 'address' | 'addresses';
  readonly choices?: readonly string[];
  /** Everybody on a machine can read the arguments of its processes: it comes from `TRIBUNE_NAME`, or a file in `TRIBUNE_NAME_FILE`. */
  readonly isSecret?: boolean;
}

export const switchSpec = (help: string, initial = false): OptionSpec => ({
  help,
  default: String(initial),
  choices: ['true', 'false'],
});

export class OptionsError extends CodedError<{ code: 'OPTIONS_INVALID'; problems: readonly string[] }> {}

/**
 * Reads `--name value`, `--name=value` (one dash or two) and `TRIBUNE_NAME`, flags first. Unknown flags, missing
 * or wrong values and malformed addresses are all reported at once. The only reader of `process.env` in a service.
 */
export function readOptions<K extends string>(
  specs: Readonly<Record<K, OptionSpec>>,
  argv: readonly string[] = process.argv.slice(2),
  environment: NodeJS.ProcessEnv = process.env,
): Record<K, string> {
  const problems: string[] = [];
  const values = new Map<string, string>();
  for (const word of flagWordsOf(argv, (name) => (Object.hasOwn(specs, name) ? 'value' : undefined))) {
    if ('problem' in word) problems.push(word.problem);
    else if ('argumentAt' in word) problems.push(`unknown argument ${argv[word.argumentAt]}`);
    else if (!specs[word.name as K].isSecret) values.set(word.name, word.value);
    else
      problems.push(
        `--${word.name} is a secret: set ${environmentName(word.name)} or ${environmentName(word.name)}_FILE`,
      );
  }
  const secrets = (Object.keys(specs) as K[]).filter((name) => specs[name].isSecret);
  const files = secrets.map((name) => `${name}-file`);
  problems.push(...unknownVariables([...Object.keys(specs), ...files], environment));
  for (const name of secrets) {
    const path = environment[`${environmentName(name)}_FILE`];
    if (path !== undefined) values.set(name, readSecret(path, environmentName(name), problems));
  }
  const result = {} as Record<K, string>;
  for (const name of Object.keys(specs) as K[]) {
    const value = values.get(name) ?? environment[environmentName(name)] ?? specs[name].default;
    if (value === undefined || (value === '' && specs[name].default === undefined))
      problems.push(`--${name} (or ${environmentName(name)}) is required: ${specs[name].help}`);
    else if (isMalformed(value, specs[name].format))
      problems.push(`--${name} (or ${environmentName(name)}): "${value}" is not host:port`);
    else if (specs[name].choices?.includes(value) === false)
      problems.push(`--${name} is "${value}", must be ${specs[name].choices.join(', ')}`);
    else result[name] = value;
  }
  if (problems.length > 0) throw new OptionsError({ code: 'OPTIONS_INVALID', problems }, problems.join('\n'));
  return result;
}

function readSecret(path: string, name: string, problems: string[]): string {
  try {
    return exactText(readFileSync(path)).trim();
  } catch (error) {
    problems.push(fileErrorText(`${name}_FILE`, path, error));
    return '';
  }
}

function isMalformed(value: string, format: OptionSpec['format']): boolean {
  if (format === undefined) return false;
  const addresses = format === 'address' ? [value] : value.split(',');
  return !addresses.every((address) => /^\s*(unix:.+|(\[[\da-f:.%]+\]|[^\s:]+):([1-9]\d{0,4}))\s*$/i.test(address));
}

/** Kubernetes sets these for every service whose name begins with `tribune`, such as TRIBUNE_SERVICE_HOST. */
const SERVICE_LINK = /_SERVICE_(HOST|PORT)|_PORT_\d+_/;

function unknownVariables(options: readonly string[], environment: NodeJS.ProcessEnv): string[] {
  const known = new Set([...options.map(environmentName), V8_TUNING_VARIABLE, CLOUD_METADATA_VARIABLE]);
  return Object.entries(environment)
    .filter(([name]) => name.startsWith('TRIBUNE_') && !known.has(name))
    .filter(([name, value = '']) => !SERVICE_LINK.test(name) && !/^(tcp|udp|sctp):/.test(value))
    .map(([name]) => `unknown variable ${name}`);
}

const environmentName = (name: string): string => `TRIBUNE_${name.toUpperCase().replaceAll('-', '_')}`;
