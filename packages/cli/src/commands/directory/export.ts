import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import type { HttpClient } from '@tribune/agent-client/http-client';
import { isDefault, tenancyOf, type Tenancy } from '@tribune/agent-client/tenancy';
import { CommandError, withContext } from '../../errors/command-error';
import { text } from '../../flags/flag';
import { formatFlag } from '../../flags/format-flag';
import { tenancyFlags } from '../../flags/http-flags';
import { oneLine } from '../../output/printable';
import { command } from '../command';
import { directories } from './directories';
import { ExportedFiles } from './exported-files';
import { EXPORTS } from './exported-parts';
import { Files } from './files';
import { IDENTITY_FILE, identityText } from './identity';
import { Output } from './output';
import { counted } from './plan-text';
import { directoryOf } from './planning';

const PARTS = Object.keys(EXPORTS);

export const exportDirectory = command({
  usage: 'export [options] DIRECTORY',
  about: `  Writes the keys, configuration entries, intentions, ACL policies and roles, and
  prepared queries of one namespace into a new directory for "tribune plan" and
  "tribune apply". It holds what the token may read, including secrets in keys,
  but no query that has a token.

      $ tribune export -name=shop -prefix=shop/ cluster/`,
  api: 'server',
  flags: {
    name: text('The name of the directory in the cluster. The default is the last part of its path.'),
    only: text(`The parts to export, separated by commas. The default value is ${PARTS.join(',')}.`, PARTS.join(',')),
    prefix: text('Only the keys that begin with this.'),
    ...formatFlag,
    ...tenancyFlags,
  },
  run: ({ flags, args, terminal, client }) =>
    Output.of(flags.format, terminal, async (output) => {
      const root = directoryOf(args);
      const name = flags.name || basename(resolve(root));
      const parts = flags.only.split(',').map((part) => part.trim());
      refuseMistakes(root, name, parts);
      const tenancy = await withContext('Error reading the token', () => tenantOf(client()));
      const files = new ExportedFiles();
      for (const part of new Set(parts))
        await withContext(`Error exporting ${part} (-only can leave it out)`, () =>
          EXPORTS[part]!(client(), files, { prefix: flags.prefix, tenancy }),
        );
      const problem = directories().sizeProblemOf(files.count, files.requestBytes);
      if (problem !== undefined) throw new CommandError(`Nothing was exported: ${problem} with -prefix and -only`);
      const id = directories().exportId(parts, flags.prefix);
      const identity = [IDENTITY_FILE, identityText({ name, id, tenancy })] as const;
      for (const [file, content] of [...files.all(), identity])
        await withContext(`Error writing ${join(root, file)}`, () => write(join(root, file), content));
      for (const line of files.leftOut) terminal.printError(oneLine(`Left out: ${line}`));
      output.report(
        { Objects: files.count, LeftOut: files.leftOut },
        () => `Exported ${counted(files.count, 'object')} to ${root}`,
      );
      return 0;
    }),
});

/** Where the flags name no tenant, requests are in that of the token. The directory names it, so that every token applies it there. */
async function tenantOf(client: HttpClient): Promise<Tenancy> {
  const token = await client.ask('GET /v1/acl/token/self', {}, { accepts: [401, 403] });
  const named = Object.entries(tenancyOf(token ?? {})).filter(([, name]) => !isDefault(name));
  return { ...Object.fromEntries(named), ...client.tenancy };
}

function refuseMistakes(root: string, name: string, parts: readonly string[]): void {
  const unknown = parts.find((part) => !PARTS.includes(part));
  if (unknown !== undefined) throw new CommandError(`-only: ${JSON.stringify(unknown)} is none of ${PARTS.join(', ')}`);
  const problem = directories().nameProblem(name);
  if (problem !== undefined) throw new CommandError(`${problem}. Choose one with -name`);
  if (existsSync(root) && new Files(root).entriesOf('').length > 0) throw new CommandError(`${root} is not empty`);
}

/** Only the owner may read the files, because values can be secrets. */
async function write(path: string, content: string | Uint8Array): Promise<void> {
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, content, { flag: 'wx', mode: 0o600 });
}
