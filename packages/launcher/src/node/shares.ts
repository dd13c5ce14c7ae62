import { join, posix } from 'node:path';
import { REGISTRATION_DIRECTORIES } from '@tribune/model';
import { declareSize, type StateFiles } from '@tribune/platform';
import { AGENT_TOKENS, type AgentTokenName, type NodeFile } from '@tribune/protocol';

/** The part of the node's state that one kind of component gets. */
interface Share {
  readonly directories: readonly string[];
  readonly tokens: readonly AgentTokenName[];
}

const SHARES = new Map<string, Share>([
  ['gossip', { directories: ['serf'], tokens: [] }],
  [
    'health-runner',
    {
      directories: Object.values(REGISTRATION_DIRECTORIES),
      tokens: ['default', 'agent', 'config_file_service_registration'],
    },
  ],
  ['catalog-api', { directories: [], tokens: AGENT_TOKENS }],
  ['dns-gateway', { directories: [], tokens: ['default', 'dns'] }],
]);

/** This directory of a `data_dir` says which copy of the files is the current one. */
export const MARKS_DIRECTORY = 'components';

/** This many files are read or written in one step. */
const STEP = declareSize({ name: 'launcher.filesPerStep', default: 32, min: 1 });

export const canAttach = (kind: string): boolean => SHARES.has(kind);

/** A node has only one component of such a kind. */
export const hasFiles = (kind: string): boolean => directoriesOf([kind]).length > 0;

const directoriesOf = (kinds: readonly string[]): readonly string[] =>
  kinds.flatMap((kind) => SHARES.get(kind)?.directories ?? []);

/** Returns the tokens among `secrets` that these kinds may have. */
export function tokensFor(kinds: readonly string[], secrets: Partial<Record<string, string>>): Record<string, string> {
  const names = kinds.flatMap((kind) => SHARES.get(kind)?.tokens ?? []);
  return Object.fromEntries(names.flatMap((name) => (secrets[name] === undefined ? [] : [[name, secrets[name]]])));
}

export const isFileOf = (kinds: readonly string[], path: string): boolean =>
  directoriesOf(kinds).includes(posix.dirname(path)) && /\/[^./\\:\0][^/\\:\0]*$/.test(path);

/** Reads the files of these kinds from a `data_dir`. */
export async function readShare(disk: StateFiles, root: string, kinds: readonly string[]): Promise<NodeFile[]> {
  const files: NodeFile[] = [];
  for (const directory of directoriesOf(kinds))
    for (const name of await disk.list(join(root, directory))) {
      const path = `${directory}/${name}`;
      const text = isFileOf(kinds, path) ? disk.read(join(root, path)) : undefined;
      // The owner's event loop also carries the heartbeats of Raft.
      if (text !== undefined && files.push({ path, text }) % STEP.value === 0) await new Promise(setImmediate);
    }
  return files;
}

export async function writeShare(
  disk: StateFiles,
  root: string,
  files: readonly NodeFile[],
  durable: boolean,
): Promise<void> {
  const write = ({ path, text }: NodeFile): Promise<void> =>
    text === undefined ? disk.remove(join(root, path)) : disk.write(join(root, path), text, { durable });
  for (const step of STEP.batches(files)) await Promise.all(step.map(write));
}
