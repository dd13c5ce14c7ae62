import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { mutationsOf, type Mutation } from './mutations';

export const PACKAGES = resolve(__dirname, '../../../..');

const DIRECTORIES = [
  ...['health-runner/dist', 'lib/replica/dist', 'lib/pipeline/dist'],
  ...['dns-gateway/dist/cache', 'dns-gateway/dist/catalog', 'raft-core/dist/leader-duties'],
];

export interface Mutant extends Mutation {
  /** It stays the same while its line does. */
  readonly id: string;
  /** Of the compiled module, below `packages`. */
  readonly path: string;
  readonly description: string;
}

export const codeOf = (path: string): string => readFileSync(join(PACKAGES, path), 'utf8');
export const sourceOf = (path: string): string => join(PACKAGES, path.replace('/dist/', '/src/').replace(/js$/, 'ts'));

const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 8);

function mutantsOf(path: string): Mutant[] {
  const code = codeOf(path);
  const repeats = new Map<string, number>();
  return mutationsOf(code).map((mutation) => {
    const { kind, start, end } = mutation;
    const before = code.slice(0, start).split('\n');
    const line = `${before.at(-1)}«${code.slice(start, end)}»${code.slice(end).split('\n', 1)[0]}`.replace(/\s+/g, ' ');
    repeats.set(line, (repeats.get(line) ?? 0) + 1);
    const description = `${path}:${before.length}, ${kind}: ${line.trim().slice(0, 160)}`;
    return { ...mutation, id: hashOf(`${path} ${line} ${repeats.get(line)}`), path, description };
  });
}

/** All mutants, in the random order of a seed. A change of the code leaves the order of the others as it is. */
export function shuffledMutants(seed: number): Mutant[] {
  const paths = DIRECTORIES.flatMap((directory) =>
    readdirSync(join(PACKAGES, directory), { recursive: true, encoding: 'utf8' }).map((name) => join(directory, name)),
  );
  return paths
    .filter((path) => path.endsWith('.js') && !/\/testing\/|\/(index|main|metrics)\.js$/.test(path))
    .filter((path) => existsSync(sourceOf(path)))
    .flatMap(mutantsOf)
    .map((mutant) => ({ mutant, rank: parseInt(hashOf(`${seed} ${mutant.id}`), 16) }))
    .toSorted((one, other) => one.rank - other.rank)
    .map(({ mutant }) => mutant);
}
