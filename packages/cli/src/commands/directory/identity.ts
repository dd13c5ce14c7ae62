/** Reads the file that names a directory. Its path cannot do that, because each checkout has another one. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { tenancyNamed, type Tenancy } from '@tribune/agent-client/tenancy';
import { hclText } from '@tribune/formats/file-text';
import { directories } from './directories';
import { Files, InvalidDirectory } from './files';

export const IDENTITY_FILE = 'tribune.hcl';

export interface DirectoryIdentity {
  readonly name: string;
  /** It tells the directory from others with the same name. */
  readonly id: string | undefined;
  readonly tenancy: Tenancy;
  /** Plans mask the objects whose paths begin with these. */
  readonly secrets: readonly string[];
  /** The values of the files below `kv/` lose their final line breaks. */
  readonly trimsNewlines: boolean;
}

const TEXTS = ['name', 'id', 'namespace', 'partition'];

export function readIdentity(root: string): DirectoryIdentity {
  const files = new Files(root);
  const entry = files.allEntriesOf('').find(({ name }) => name === IDENTITY_FILE);
  if (!entry) files.refuse(IDENTITY_FILE, 'this file is missing. It names the directory, as in: name = "shop"');
  const [identity] = (entry ? files.below(entry) : []).map((file) => files.read(file, parse));
  if (!identity) throw new InvalidDirectory(root, files.problems);
  return identity;
}

/** The directory of `-base` needs no identity. */
export const optionalIdentity = (root: string): DirectoryIdentity | undefined =>
  existsSync(join(root, IDENTITY_FILE)) ? readIdentity(root) : undefined;

function parse(bytes: Buffer): DirectoryIdentity {
  const { readSource } = require('@tribune/config') as typeof import('@tribune/config');
  const source = readSource({ name: '', format: 'hcl', text: hclText(bytes) });
  if ('problem' in source) throw new Error(source.problem);
  const { secrets = [], trim_final_newlines: trimsNewlines = false, ...texts } = source.tree;
  for (const [key, value] of Object.entries(texts)) {
    if (!TEXTS.includes(key))
      throw new Error(
        `unknown key ${JSON.stringify(key)}; the keys are ${TEXTS.join(', ')}, secrets and trim_final_newlines`,
      );
    if (typeof value !== 'string') throw new Error(`${key} must be a string`);
  }
  if (!Array.isArray(secrets) || !secrets.every((one) => typeof one === 'string' && one !== ''))
    throw new Error('secrets must be a list of paths, as in: secrets = ["kv/shop/password"]');
  if (typeof trimsNewlines !== 'boolean') throw new Error('trim_final_newlines must be true or false');
  const { name, id, namespace, partition } = texts as Readonly<Record<string, string | undefined>>;
  if (name === undefined) throw new Error('the key "name" is missing');
  const { nameProblem, idProblem } = directories();
  const problem = nameProblem(name) ?? (id === undefined ? undefined : idProblem(id));
  if (problem !== undefined) throw new Error(problem);
  return { name, id, tenancy: tenancyNamed(namespace, partition), secrets: secrets as string[], trimsNewlines };
}

export const identityText = ({
  name,
  id,
  tenancy: { Namespace, Partition },
}: Pick<DirectoryIdentity, 'name' | 'id' | 'tenancy'>): string =>
  Object.entries({ name, id, namespace: Namespace, partition: Partition })
    .flatMap(([key, value]) => (value ? `${key} = ${JSON.stringify(value)}\n` : []))
    .join('');
