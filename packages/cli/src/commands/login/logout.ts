import { tokenFile, variable } from '@tribune/agent-client/settings';
import { parseBool } from '@tribune/formats/go-flags';
import { CommandError, withContext } from '../../errors/command-error';
import { optionalToggle } from '../../flags/flag';
import type { Terminal } from '../../terminal/terminal';
import { command } from '../command';
import { takeLogoutPage } from './logout-page';

export const logout = command({
  usage: 'logout [options]',
  about: `  Deletes the token of the request, if it was created by "tribune login".

      $ tribune logout -token-file my.token

  After a login in the browser, it prints the page that ends the session at the
  identity provider, too.`,
  api: 'server',
  flags: {
    'open-browser': optionalToggle(
      'Opens the page of the identity provider in the browser. This can also be specified via the TRIBUNE_LOGOUT_OPEN_BROWSER or CONSUL_LOGOUT_OPEN_BROWSER environment variable.',
    ),
  },
  async run({ flags, args, terminal, client }) {
    if (args.length > 0) throw new CommandError('Should have no non-flag arguments.');
    await withContext('Error destroying token', () => client().tell('POST /v1/acl/logout'));
    const file = tokenFile(flags, terminal.env);
    const page = file === '' ? undefined : await takeLogoutPage(file);
    if (page === undefined) return 0;
    terminal.print(`To end the session at the identity provider, too, open the following URL:\n\n    ${page}\n`);
    if (flags['open-browser'] ?? isWanted(terminal)) terminal.openPage(page);
    return 0;
  },
});

function isWanted({ env, printError }: Terminal): boolean {
  const text = (variable(env, 'LOGOUT_OPEN_BROWSER') || 'false').trim();
  try {
    return parseBool(text);
  } catch {
    printError(`CONSUL_LOGOUT_OPEN_BROWSER is ignored: ${JSON.stringify(text)} is neither true nor false`);
    return false;
  }
}
