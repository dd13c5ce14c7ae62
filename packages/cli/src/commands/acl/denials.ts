import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { expectArguments, withContext } from '../../errors/command-error';
import { text } from '../../flags/flag';
import { formatFlag, isJson } from '../../flags/format-flag';
import { tenancyFlags } from '../../flags/http-flags';
import { printJson } from '../../json/exact-json';
import { columns } from '../../output/columns';
import { oneLine } from '../../output/printable';
import { readableSpan } from '../../output/readable-span';
import { command } from '../command';
import { tokenAccessor } from './find-id';

type Report = AnswerOf<HttpApi['GET /v1/acl/denials']>;
type Denial = Report['Denials'][number];

export const aclDenials = command({
  usage: 'acl denials [options]',
  about: `  Shows what each token was recently denied or had filtered out, over HTTP, gRPC
  and DNS, with the rule that would allow it. What is allowed by now is left out.

      $ tribune acl denials
      $ tribune acl denials -token-id anonymous

  This needs acl:read. It names only the objects that your token may read.`,
  api: 'server',
  flags: {
    'token-id': text("Only this token: its accessor id, or its first characters, or 'anonymous'."),
    ...formatFlag,
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    expectArguments(args);
    const wantsJson = isJson(flags.format);
    const report = await withContext('Error reading the denials', async () => {
      const accessor = flags['token-id'] === '' ? undefined : await tokenAccessor(client(), flags['token-id']);
      const found = await client().ask('GET /v1/acl/denials', { accessor }, { accepts: [404] });
      if (!found) throw new Error('the agent or its server has an older version, which keeps none');
      return found;
    });
    terminal.print(wantsJson ? printJson(report, '    ') : textOf(report, Date.now()));
    return 0;
  },
});

function textOf({ Denials, Truncated, ServersMissing }: Report, nowMs: number): string {
  const tokens = [...Map.groupBy(Denials, ({ AccessorID }) => AccessorID).values()];
  return [
    ...(tokens.length === 0 ? ['No denials are known.'] : tokens.map((own) => tokenText(own, nowMs))),
    ...(Truncated ? ['Older denials are left out. -token-id shows those of one token.'] : []),
    ...(ServersMissing > 0 ? [`Servers that did not respond, or have an older version: ${ServersMissing}`] : []),
  ].join('\n\n');
}

function tokenText(denials: readonly Denial[], nowMs: number): string {
  const { AccessorID, Description } = denials[0]!;
  const rows = denials.map((one) => [`  ${readableSpan(nowMs - Date.parse(one.Time))} ago`, one.Effect, remedyOf(one)]);
  return `${oneLine(`Token ${AccessorID}${Description && ` (${Description})`}`)}\n${columns(rows)}`;
}

function remedyOf({ Resource, Permission, Rule, DeniedBy }: Denial): string {
  if (Rule === undefined) return `${Resource}:${Permission} on a name that your token may not read`;
  return DeniedBy === undefined ? Rule : `${Rule}  # the policy ${DeniedBy} denies it`;
}
