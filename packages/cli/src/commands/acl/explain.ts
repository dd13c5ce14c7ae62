import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { usageError, withContext } from '../../errors/command-error';
import { text } from '../../flags/flag';
import { formatFlag, isJson } from '../../flags/format-flag';
import { tenancyFlags } from '../../flags/http-flags';
import { printJson } from '../../json/exact-json';
import { fieldLines } from './output';
import { command } from '../command';
import { tokenAccessor } from './find-id';

type Explanation = AnswerOf<HttpApi['GET /v1/acl/explain']>;

const DENIED = 2;

export const aclExplain = command({
  usage: 'acl explain [options] RESOURCE:PERMISSION [NAME]',
  about: `  Shows whether a token may do something, and which rule decides. It is about the
  token of the request, or about the one that -token-id names.

      $ tribune acl explain -token-id 4be56c77-82 key:write app/x
      $ tribune acl explain -token-file my.token operator:read

  The exit code is 0 if it is allowed, 2 if not, and 1 after an error.`,
  api: 'server',
  flags: {
    'token-id': text("The accessor id of the token, or its first characters, or 'anonymous'."),
    ...formatFlag,
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    const [asked = '', name = ''] = args;
    const { resource, permission } = /^(?<resource>[^:]+):(?<permission>[^:]+)$/.exec(asked)?.groups ?? {};
    if (resource === undefined || permission === undefined || args.length > 2)
      throw usageError('Must specify what to explain, for example: key:write app/x');
    const wantsJson = isJson(flags.format);
    const explanation = await withContext('Error explaining the decision', async () => {
      const accessor = flags['token-id'] === '' ? undefined : await tokenAccessor(client(), flags['token-id']);
      const query = { accessor, resource, permission, name };
      return client().ask('GET /v1/acl/explain', query);
    });
    terminal.print(wantsJson ? printJson(explanation, '    ') : textFor(explanation));
    return explanation.Allowed ? 0 : DENIED;
  },
});

function textFor({ Allowed, Resource, Permission, Name, Decision, Rule, Default }: Explanation): string {
  const what = `${Resource}:${Permission}${Name === '' ? '' : ` on ${JSON.stringify(Name)}`}`;
  const reason = Rule
    ? ([
        ['Policy', `${Rule.Policy} (${Rule.PolicyID})`],
        ['Rule', Rule.Text.replace(/\s*\n\s*/g, ' ')],
      ] as const)
    : ([['Default policy', Default]] as const);
  return [`${Allowed ? 'Allowed' : 'Denied'}: ${what}`, Decision, '', ...fieldLines(reason, Rule ? 9 : 17)].join('\n');
}
