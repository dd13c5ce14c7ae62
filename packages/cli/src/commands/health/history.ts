import type { HttpClient } from '@tribune/agent-client/http-client';
import { usageError, withContext } from '../../errors/command-error';
import { text, toggle } from '../../flags/flag';
import { formatFlag, isJson } from '../../flags/format-flag';
import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { tenancyFlags } from '../../flags/http-flags';
import { printJson } from '../../json/exact-json';
import { columns } from '../../output/columns';
import type { Terminal } from '../../terminal/terminal';
import { command } from '../command';
import { EVENT_HEADER, eventRow } from '../events/event-rows';
import { countsTable, type InstanceCounts } from './instance-counts';

type Timeline = AnswerOf<HttpApi['GET /v1/health/timeline/service/{service}']>;
type Place = Timeline['Nodes'][number] | Timeline['Instances'][number];

export const healthHistory = command({
  usage: 'health history [options] [name]',
  about: `  Shows how the health of a service has changed: the checks of its instances with
  their output, registrations, maintenance, and failures of its nodes. The first
  lines are the checks that did not pass at the beginning.

      $ tribune health history web

  To show the history of a node and everything on it during the last two days:

      $ tribune health history -node -span=2d node1

  Without a name, shows how many instances of all services were not passing, and
  when nodes have failed.`,
  api: 'server',
  flags: {
    node: toggle('The name is that of a node.'),
    span: text('How far to go back, from 1m to 7d.', '6h', 'duration'),
    ...formatFlag,
    ...tenancyFlags,
  },
  async run({ flags: { node, span, format }, args, terminal, client }) {
    const [name] = args;
    if (args.length > 1 || (node && name === undefined))
      throw usageError('The name of one service or node must be specified');
    const wantsJson = isJson(format);
    const answer = await withContext<Timeline | InstanceCounts>('Error reading the history', () =>
      name === undefined
        ? client().ask('GET /v1/health/timeline/instances', { span })
        : timelineOf(client(), name, node, span),
    );
    if (wantsJson) terminal.print(printJson(answer, '    '));
    else if ('Critical' in answer) printCounts(answer, terminal);
    else print(answer, terminal);
    return 0;
  },
});

const timelineOf = (client: HttpClient, name: string, isNode: boolean, span: string): Promise<Timeline> =>
  isNode
    ? client.ask('GET /v1/health/timeline/node/{node}', { node: name, span })
    : client.ask('GET /v1/health/timeline/service/{service}', { service: name, span });

function printCounts(counts: InstanceCounts, terminal: Terminal): void {
  const table = countsTable(counts);
  if (table === undefined) terminal.printError(`All instances have passed since ${counts.CompleteSince}.`);
  else terminal.print(table);
}

function print(timeline: Timeline, terminal: Terminal): void {
  const places = [...timeline.Nodes, ...timeline.Instances];
  const changes = places.flatMap((place) => [place, ...place.Checks].flatMap((lane) => lane.Changes));
  const rows = [
    ...places.flatMap((place) => failuresAtStart(timeline.Start, place)),
    ...changes.sort((a, b) => a.Revision - b.Revision).map((one) => eventRow(one)),
  ];
  if (rows.length > 0) terminal.print(columns([EVENT_HEADER, ...rows]));
  else if (places.length > 0) terminal.printError(`All checks have passed since ${timeline.Start}.`);
  else terminal.printError(`Nothing of this name was registered since ${timeline.Start}.`);
}

/** In the columns of the changes. */
function failuresAtStart(start: string, one: Place): readonly string[][] {
  const { Node, Checks } = one;
  const [subject, place] =
    'ServiceID' in one ? [`service/${one.ServiceName}`, `${Node}/${one.ServiceID}`] : [`node/${Node}`, Node];
  return Checks.filter(({ AtStart }) => AtStart !== '' && AtStart !== 'passing').map(({ Name, AtStart }) => {
    return [start, subject, place, `${Name}: ${AtStart}`, '', ''];
  });
}
