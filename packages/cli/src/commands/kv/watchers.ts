import { CommandError, expectArguments } from '../../errors/command-error';
import { formatFlag, isJson } from '../../flags/format-flag';
import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { tenancyFlags } from '../../flags/http-flags';
import { printJson } from '../../json/exact-json';
import { columns } from '../../output/columns';
import { command } from '../command';
import { withoutSlash } from './key';

type Watchers = AnswerOf<HttpApi['GET /v1/kv/{key}'], { watchers: '' }>;
type Client = Watchers['Clients'][number];

/** Not in Consul. */
export const kvWatchers = command({
  usage: 'kv watchers [options] KEY',
  about: `  Lists the clients that wait for changes of a key, at all agents of the
  datacenter: those that watch the key itself, and those that watch all keys
  that begin like it.

      $ tribune kv watchers app/color

  Whoever may read the key may know how many they are. Clients are listed if
  the token may also read the node of their agent.`,
  api: 'server',
  flags: { ...formatFlag, ...tenancyFlags },
  async run({ flags: { format }, args, terminal, client }) {
    expectArguments(args, 1);
    const key = withoutSlash(args[0] ?? '');
    if (key === '') throw new CommandError('Error! Missing KEY argument');
    const wantsJson = isJson(format);
    const answer = await client().ask('GET /v1/kv/{key}', { key, watchers: '' });
    if (wantsJson) terminal.print(printJson(answer, '    '));
    else terminal.print([...tableOf(answer), totalOf(answer)].join('\n'));
    return 0;
  },
});

const HEAD = ['Node', 'Address', 'Token', 'Watches', 'Clients'];

const tableOf = ({ Clients }: Watchers): readonly string[] =>
  Clients.length === 0 ? [] : [columns([HEAD, ...Clients.map(rowOf)]), ''];

const rowOf = ({ Node, Address, Description, Watches, Count }: Client): string[] => [
  Node,
  Address,
  Description || '-',
  Watches || '(all keys)',
  String(Count),
];

function totalOf({ Watchers, AgentsAsked, AgentsSilent }: Watchers): string {
  const total = `${Watchers} ${Watchers === 1 ? 'client watches' : 'clients watch'} the key.`;
  return AgentsSilent === 0 ? total : `${total} ${AgentsSilent} of ${AgentsAsked} agents did not answer.`;
}
