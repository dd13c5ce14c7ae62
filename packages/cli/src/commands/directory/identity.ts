/** Reads the file that names a directory. Its path cannot do that, because each checkout has another one. */
import { fileText } from '@tribune/platform/file-text';
import { tenancyNamed, type Tenancy } from '../../tenancy/tenancy';
import { directories } from './directories';
import { Files, invalid } from './files';

export const IDENTITY_FILE = 'tribune.hcl';

export interface DirectoryIdentity {
  readonly name: string;
  readonly tenancy: Tenancy;
}

export function readIdentity(root: string): DirectoryIdentity {
  const files = new Files(root);
  const entry = files.entriesOf('').find(({ name }) => name === IDENTITY_FILE);
  if (!entry) files.refuse(IDENTITY_FILE, 'this file is missing. It names the directory, as in: name = "shop"');
  const [identity] = (entry ? files.below(entry) : []).map((file) => files.read(file, parse));
  if (!identity) throw invalid(root, files.problems);
  return identity;
}

function parse(bytes: Buffer): DirectoryIdentity {
  const { readSource } = require('@tribune/config') as typeof import('@tribune/config');
  const source = readSource({ name: '', format: 'hcl', ...fileText(bytes) });
  if ('problem' in source) throw new Error(source.problem);
  for (const [key, value] of Object.entries(source.tree)) {
    if (!['name', 'namespace', 'partition'].includes(key))
      throw new Error(`unknown key ${JSON.stringify(key)}; the keys are name, namespace and partition`);
    if (typeof value !== 'string') throw new Error(`${key} must be a string`);
  }
  const { name, namespace, partition } = source.tree as Readonly<Record<string, string | undefined>>;
  const problem = name === undefined ? 'the key "name" is missing' : directories().nameProblem(name);
  if (problem !== undefined) throw new Error(problem);
  return { name: name!, tenancy: tenancyNamed(namespace, partition) };
}

export const identityText = ({ name, tenancy: { Namespace, Partition } }: DirectoryIdentity): string =>
  Object.entries({ name, namespace: Namespace, partition: Partition })
    .flatMap(([key, value]) => (value ? `${key} = ${JSON.stringify(value)}\n` : []))
    .join('');
