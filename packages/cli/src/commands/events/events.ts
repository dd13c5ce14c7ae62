import type { HttpClient } from '@tribune/agent-client/http-client';
import type { Tenancy } from '@tribune/agent-client/tenancy';
import { addressOf } from '@tribune/http-api/address';
import { foregroundClock } from '@tribune/platform';
import { CommandError, expectArguments, withContext } from '../../errors/command-error';
import { int, text, texts, toggle } from '../../flags/flag';
import { formatFlag, isJson } from '../../flags/format-flag';
import { tenancyFlags } from '../../flags/http-flags';
import { follow } from '../../http/follow';
import { printJson, type Json } from '../../json/exact-json';
import { columns } from '../../output/columns';
import type { Terminal } from '../../terminal/terminal';
import { command } from '../command';
import { EVENT_HEADER, eventRow, type Event } from './event-rows';
import { eventsAfter, newestEvents, type EventPage, type EventQuery } from './read-events';

export const events = command({
  usage: 'events [options]',
  about: `  Shows what has changed in the datacenter and who did it: health, services,
  nodes, keys, sessions, configuration and access. The newest change is last.

  To show the changes of a service during the last hour:

      $ tribune events -subject=service/web -since=1h

  To follow all changes below a key, or those of checks:

      $ tribune events -follow -subject=key/app/
      $ tribune events -follow -kind=check`,
  api: 'server',
  flags: {
    by: text('Part of the author: of the description or accessor of a token, the name of an agent, or an address.'),
    follow: toggle('Also print further changes as they happen, until interrupted.'),
    kind: texts(
      'Only changes of this kind: kv, node, service, check, session, config, intention, acl, query, peering or operator. This flag may be specified multiple times.',
    ),
    limit: int('Number of earlier changes. The default value is 20.', 20),
    since: text('Only changes after a time (2026-12-23T15:04:05Z), or of a duration until now (2h, 7d).'),
    subject: text(
      'Only changes of a key (key/app/color), of all keys below one (key/app/), of a service (service/web), of a node (node/n1), or of an entry as the output names it.',
    ),
    ...formatFlag,
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    expectArguments(args);
    if (flags.limit < 1) throw new CommandError('-limit must be at least 1');
    const { by, kind, since, subject } = flags;
    const query = {
      ...{ by: by || undefined, since: since || undefined, subject: subject || undefined },
      // The servers refuse unknown ones.
      kind: kind as EventQuery['kind'],
    };
    const print = isJson(flags.format) ? jsonPrinter(terminal) : tablePrinter(terminal, client().tenancy);
    // One more shows whether the period has further ones.
    const { found, completeSince } = await withContext('Error reading events', () =>
      newestEvents(client(), query, flags.limit + (since ? 1 : 0)),
    );
    const earlier = found.slice(-flags.limit);
    print(earlier);
    if (found.length > earlier.length)
      terminal.printError(
        `These are only the newest ${flags.limit} changes of the period. Raise -limit to see the rest.`,
      );
    else if (since && completeSince)
      terminal.printError(`The history no longer has all changes from before ${completeSince}.`);
    if (flags.follow) await printFurther(client(), query, earlier.at(-1)?.Revision ?? 0, print, terminal);
    else if (earlier.length === 0) terminal.printError('No changes match the given query - try expanding your search.');
    return 0;
  },
});

type Print = (events: readonly Event[]) => void;

/** A line for each event. */
const jsonPrinter =
  (terminal: Terminal): Print =>
  (found) =>
    found.forEach((event) => terminal.print(printJson(event)));

/** Columns keep their width, so that later lines stay below earlier ones. */
function tablePrinter(terminal: Terminal, asked: Tenancy): Print {
  const widths: number[] = [];
  let header = [EVENT_HEADER];
  return (found) => {
    if (found.length === 0) return;
    terminal.print(columns([...header, ...found.map((one) => eventRow(one, asked))], undefined, widths));
    header = [];
  };
}

async function printFurther(
  client: HttpClient,
  query: EventQuery,
  revision: number,
  print: Print,
  terminal: Terminal,
): Promise<void> {
  const onError = (reason: string, retryMs: number): void =>
    terminal.printError(`Error reading events: ${reason}; next attempt in ${retryMs / 1000}s`);
  const watched = { request: addressOf('GET /v1/events', query), shape: (answer: Json) => answer };
  const changes = follow(watched, { client, clock: foregroundClock, signal: terminal.interrupted(), onError });
  let last = revision;
  for await (const { value } of changes) {
    const further = await eventsAfter(client, query, last, value as unknown as EventPage);
    print(further);
    last = further.at(-1)?.Revision ?? last;
  }
}
