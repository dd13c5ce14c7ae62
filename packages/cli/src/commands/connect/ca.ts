import { readFile } from 'node:fs/promises';
import { exactText } from '@tribune/formats/file-text';
import { fileErrorText } from '@tribune/platform/file-error';
import { CommandError, withContext } from '../../errors/command-error';
import { text, toggle } from '../../flags/flag';
import { parseJson, printJson, type JsonObject } from '../../json/exact-json';
import { command } from '../command';

export const caGetConfig = command({
  usage: 'connect ca get-config [options]',
  about: `  Displays the configuration of the certificate authority. A private key that was
  set is shown as "<hidden>".`,
  api: 'server',
  flags: {},
  async run({ terminal, client }) {
    const configuration = await withContext('Error querying CA configuration', () =>
      client().ask('GET /v1/connect/ca/configuration'),
    );
    terminal.print(printJson(configuration, '\t'));
    return 0;
  },
});

export const caSetConfig = command({
  usage: 'connect ca set-config [options]',
  about: `  Modifies the configuration of the certificate authority. Another type, size or
  value of the private key replaces the root certificate: all certificates are
  renewed, and no connection is lost.

      $ tribune connect ca get-config > ca.json
      $ tribune connect ca set-config -config-file ca.json`,
  api: 'server',
  flags: {
    'config-file': text('The path to the config file to use.'),
    'force-without-cross-signing': toggle(
      'Replaces the root without a signature of the current one, and stops trusting all former roots at once. Connections fail until proxies and agents have new certificates.',
    ),
  },
  async run({ flags, terminal, client }) {
    const path = flags['config-file'];
    if (path === '') throw new CommandError('The -config-file flag is required');
    const given = await configurationIn(path);
    const body = printJson({ ...given, ForceWithoutCrossSigning: flags['force-without-cross-signing'] });
    await withContext('Error setting CA configuration', () =>
      client().tell('PUT /v1/connect/ca/configuration', {}, { body }),
    );
    terminal.print('Configuration updated!');
    return 0;
  },
});

async function configurationIn(path: string): Promise<JsonObject> {
  const content = await readFile(path).catch((error: Error) => {
    throw new CommandError(`Error reading config file: ${fileErrorText('open', path, error)}`);
  });
  const given = await withContext('Error parsing config file', async () => parseJson(exactText(content)));
  if (typeof given !== 'object' || given === null || Array.isArray(given))
    throw new CommandError('Error parsing config file: it must be a JSON object');
  return given as JsonObject;
}
