import type { HttpClient } from '@tribune/agent-client/http-client';
import { CommandError, withContext } from '../../../errors/command-error';
import { text, toggle } from '../../../flags/flag';
import { formatFlag } from '../../../flags/format-flag';
import { tenancyFlags } from '../../../flags/http-flags';
import { messageFlag } from '../../../flags/message-flag';
import { printJson } from '../../../json/exact-json';
import { command } from '../../command';
import { tokenAccessor } from '../find-id';
import { EXPANDED_TOKEN, LISTED_TOKEN, TOKEN, type Token } from '../objects';
import { outputFlags, printer } from '../output';
import { accessorFlags, CHANGE_TEXTS, givenAccessor, READ_TEXTS } from './accessor-flags';
import { expandedTokenText, type ExpandedToken } from './expanded-token-text';
import { tokenText } from './token-text';

const OUTPUT = { type: TOKEN, text: tokenText };

export const tokenRead = command({
  usage: 'acl token read (-accessor-id ID | -self) [options]',
  about: `  Shows a token.

      $ tribune acl token read -accessor-id 4be56c77-82

  Everything that gives it permissions:

      $ tribune acl token read -accessor-id 4be56c77-82 -expanded`,
  api: 'server',
  flags: {
    ...accessorFlags,
    expanded: toggle('Also show the rules of its policies, roles and identities.'),
    self: toggle('Show the token that the request is made with.'),
    ...outputFlags,
    ...tenancyFlags,
  },
  async run({ flags, terminal, client }) {
    if (flags.self && flags.expanded)
      throw new CommandError(
        'Cannot use both -expanded and -self. Instead, use -expanded and -accessor-id=<accessor id>.',
      );
    const print = printer<Token>(flags, terminal);
    if (flags.self) {
      print.one(await withContext('Error reading token', () => readToken(client(), 'self')), OUTPUT);
      return 0;
    }
    const given = givenAccessor(flags, terminal, READ_TEXTS);
    const accessor = await withContext('Error determining token ID', () => tokenAccessor(client(), given));
    await withContext(`Error reading token "${accessor}"`, async () => {
      if (!flags.expanded) return print.one(await readToken(client(), accessor), OUTPUT);
      const token = await client().ask('GET /v1/acl/token/{accessor}', { accessor, expanded: 'true' });
      printer<ExpandedToken>(flags, terminal).one(token, { type: EXPANDED_TOKEN, text: expandedTokenText });
    });
    return 0;
  },
});

export const readToken = (client: HttpClient, accessor: string): Promise<Token> =>
  client.ask('GET /v1/acl/token/{accessor}', { accessor });

export const tokenList = command({
  usage: 'acl token list [options]',
  about: `  Lists all tokens.

      $ tribune acl token list

  Those that nobody has used for 90 days, with their last use:

      $ tribune acl token list -unused-for=90d`,
  api: 'server',
  flags: {
    'last-use': toggle('Also show when and from where each token was last used in the datacenter.'),
    'unused-for': text(
      'Only tokens that were not used in the datacenter for this time, such as 90d or 12h. The minimum is 1h.',
    ),
    ...outputFlags,
    ...tenancyFlags,
  },
  async run({ flags, terminal, client }) {
    const print = printer<Token>(flags, terminal);
    const uses = {
      ...(flags['last-use'] ? { 'last-use': true as const } : {}),
      ...(flags['unused-for'] !== '' && { 'unused-for': flags['unused-for'] }),
    };
    const tokens = await withContext('Failed to retrieve the token list', () =>
      client().ask('GET /v1/acl/tokens', uses),
    );
    print.all(tokens, { type: LISTED_TOKEN, text: tokenText }, '\n');
    return 0;
  },
});

export const tokenClone = command({
  usage: 'acl token clone -accessor-id ID [options]',
  about: `  Creates a token with the same permissions as another one.

      $ tribune acl token clone -accessor-id 4be56 -description "For tests"`,
  api: 'server',
  flags: {
    ...accessorFlags,
    description: text('What the new token is for. Default: as the other one.'),
    ...formatFlag,
    ...messageFlag,
    ...tenancyFlags,
  },
  async run({ flags, terminal, client }) {
    const deprecated = 'The -id parameter is deprecated. Use the -accessor-id parameter instead.';
    const given = givenAccessor(flags, terminal, { ...CHANGE_TEXTS, deprecated });
    const print = printer<Token>(flags, terminal);
    const accessor = await withContext('Error determining token Accessor ID', () => tokenAccessor(client(), given));
    const body = printJson({ Description: flags.description });
    const token = await withContext('Error cloning token', () =>
      client().ask('PUT /v1/acl/token/{accessor}/clone', { accessor }, { body }),
    );
    print.one(token, OUTPUT);
    return 0;
  },
});

export const tokenDelete = command({
  usage: 'acl token delete -accessor-id ID [options]',
  about: `  Deletes a token. Requests with it are denied from then on.

      $ tribune acl token delete -accessor-id b6b856da-5193-4e78-845a-7d61ca8371ba`,
  api: 'server',
  flags: { ...accessorFlags, ...messageFlag, ...tenancyFlags },
  async run({ flags, terminal, client }) {
    const given = givenAccessor(flags, terminal, { ...READ_TEXTS, deprecated: `${READ_TEXTS.deprecated}.` });
    const accessor = await withContext('Error determining token ID', () => tokenAccessor(client(), given));
    await withContext(`Error deleting token "${accessor}"`, () =>
      client().tell('DELETE /v1/acl/token/{accessor}', { accessor }),
    );
    terminal.print(`Token "${accessor}" deleted successfully`);
    return 0;
  },
});
