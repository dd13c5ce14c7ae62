import { messageOf } from '@tribune/platform/coded-error';
import { nearest } from '@tribune/platform/nearest';
import { addressesFrom, commandOf } from '../providers/exec';
import type { Environment } from '../remote';
import type { Provider } from './provider';
import { PROVIDERS } from './providers';
import { argumentsOf, EXEC, type Arguments } from './query';

export interface QueryInspection {
  /** With this, the query can never find an address. */
  readonly problem: string | undefined;
  readonly warnings: readonly string[];
}

/** Returns the addresses that a query such as `provider=aws …` or `exec=…` stands for now. Errors contain no secret. */
export async function discover(query: string, env: Environment): Promise<readonly string[]> {
  if (query.startsWith(EXEC)) return addressesFrom(commandOf(query), env);
  const { provider, given } = read(query);
  return [...new Set(await provider.find(given, env))];
}

/** Checks a query without running it. */
export function inspectQuery(query: string): QueryInspection {
  try {
    if (query.startsWith(EXEC)) return { problem: void commandOf(query), warnings: [] };
    const { provider, given } = read(query);
    const unknown = Object.keys(given).filter((name) => name !== 'provider' && !provider.names.includes(name));
    return {
      problem: undefined,
      warnings: [
        ...unknown.map((name) => `the argument ${name} is ignored${hint(name, provider.names)}`),
        ...(provider.warnings?.(given) ?? []),
      ],
    };
  } catch (error) {
    return { problem: messageOf(error), warnings: [] };
  }
}

function read(query: string): { readonly provider: Provider; readonly given: Arguments } {
  const given = argumentsOf(query);
  const { provider: name = '' } = given;
  const provider = PROVIDERS.get(name);
  if (!provider) {
    const known = [...PROVIDERS.keys()].join(', ');
    throw new Error(
      `the provider ${JSON.stringify(name)} is not supported: use ${known}, or exec= with a command that prints addresses`,
    );
  }
  const problem = provider.problem(given) ?? endpointProblem(given);
  if (problem !== undefined) throw new Error(problem);
  return { provider, given };
}

const endpointProblem = ({ endpoint }: Arguments): string | undefined =>
  !endpoint || (/^https?:\/\//.test(endpoint) && URL.canParse(endpoint))
    ? undefined
    : 'endpoint must be a URL that begins with http:// or https://';

function hint(name: string, known: readonly string[]): string {
  const meant = nearest(name, known);
  return meant === undefined ? '' : `; did you mean ${meant}?`;
}
