import { CommandError, withContext } from '../../errors/command-error';
import { toggle } from '../../flags/flag';
import { formatFlag, isJson } from '../../flags/format-flag';
import { tenancyFlags } from '../../flags/http-flags';
import { messageFlag } from '../../flags/message-flag';
import { printJson, type Json } from '../../json/exact-json';
import { columns } from '../../output/columns';
import { command } from '../command';
import { destinationOf, type Intention, intentionText, readIntention, placeOf, sourceOf } from './intention';
import { rfc850 } from './rfc850';
import { oneLine } from '../../output/printable';

const asJson = (value: unknown, indent = '    '): string => printJson(value as Json, indent);

/** Exit code when there are none, different from an error. */
const NO_INTENTIONS = 2;

export const intentionList = command({
  usage: 'intention list [options]',
  about: '  Lists all intentions.',
  api: 'server',
  flags: { ...formatFlag, ...tenancyFlags },
  async run({ flags, terminal, client }) {
    const wantsJson = isJson(flags.format);
    const all = await withContext('Failed to retrieve the intentions list', () =>
      client().ask('GET /v1/connect/intentions'),
    );
    if (wantsJson) {
      terminal.print(asJson(all ?? []));
      return 0;
    }
    if (!all?.length) throw new CommandError('There are no intentions.', false, NO_INTENTIONS);
    const rows = all.map((one) => [
      one.ID ?? '',
      sourceOf(one),
      one.Action ?? '',
      destinationOf(one),
      String(one.Precedence ?? 0),
    ]);
    terminal.print(columns([['ID', 'Source', 'Action', 'Destination', 'Precedence'], ...rows]));
    return 0;
  },
});

export const intentionGet = command({
  usage: 'intention get [options] SRC DST | ID',
  about: `  Read and show the details about an intention. The intention can be looked up
  via an exact source/destination match or via the unique intention ID.

      $ tribune intention get web db`,
  api: 'server',
  flags: { ...formatFlag, ...tenancyFlags },
  async run({ flags, args, terminal, client }) {
    const wantsJson = isJson(flags.format);
    const address = placeOf('GET', args);
    const found = await withContext('Error reading the intention', () => readIntention(client(), address));
    if (!found) throw new CommandError(`Intention not found with ${described(args)}`);
    if (wantsJson) {
      terminal.print(asJson(found));
      return 0;
    }
    terminal.print(columns(details(found)));
    if (found.Permissions?.length) terminal.print(`Permissions:\n${asJson(found.Permissions, '  ')}`);
    return 0;
  },
});

const described = ([first, second]: readonly string[]): string =>
  second === undefined
    ? `ID ${JSON.stringify(first)}`
    : `source ${JSON.stringify(first)} and destination ${JSON.stringify(second)}`;

function details(one: Intention): string[][] {
  const optional = (name: string, value: string | undefined): string[][] => (value ? [[name, value]] : []);
  const meta = Object.entries(one.Meta ?? {}).sort(([a], [b]) => (a < b ? -1 : 1));
  return [
    ['Source:', sourceOf(one)],
    ['Destination:', destinationOf(one)],
    ...optional('Action:', one.Action),
    ...optional('ID:', one.ID),
    ...optional('Description:', one.Description),
    ...meta.map(([key, value]) => [`Meta[${key}]:`, value]),
    ['Created At:', rfc850(new Date(one.CreatedAt ?? '0001-01-01'))],
  ];
}

export const intentionMatch = command({
  usage: 'intention match [options] SRC|DST',
  about: `  Show the list of intentions that would be enforced for a given source or
  destination. The intentions are listed in the order they would be evaluated.

      $ tribune intention match db
      $ tribune intention match -source web`,
  api: 'server',
  invalidFlagCode: 2,
  flags: {
    destination: toggle('Match intentions with the given destination.'),
    source: toggle('Match intentions with the given source.'),
    ...formatFlag,
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    const [name] = args;
    if (args.length !== 1 || name === undefined)
      throw new CommandError('Error: command requires exactly one argument: src or dst');
    if (flags.source && flags.destination)
      throw new CommandError('Error: only one of -source or -destination may be specified');
    const wantsJson = isJson(flags.format);
    const query = { by: flags.source ? 'source' : 'destination', name } as const;
    const matches = await withContext('Error matching the connection', () =>
      client().ask('GET /v1/connect/intentions/match', query),
    );
    const found = matches[name] ?? [];
    if (wantsJson) terminal.print(asJson(found));
    else for (const one of found) terminal.print(oneLine(intentionText(one)));
    return 0;
  },
});

/** Exit code of `intention check` for errors: 1 means "denied". */
const CHECK_FAILED = 2;

export const intentionCheck = command({
  usage: 'intention check [options] SRC DST',
  about: `  Check whether a connection between SRC and DST would be allowed by Connect given
  the current configuration. It also prints "Denied" if an intention decides for
  each HTTP request: "tribune intention get SRC DST" shows its permissions.

      $ tribune intention check web db`,
  api: 'server',
  invalidFlagCode: CHECK_FAILED,
  flags: tenancyFlags,
  async run({ args, terminal, client }) {
    const [source = '', destination = ''] = args;
    if (args.length !== 2)
      throw new CommandError('Error: command requires exactly two arguments: src and dst', false, CHECK_FAILED);
    const query = { source, destination, 'source-type': 'consul' };
    const { Allowed } = await withContext(
      'Error checking the connection',
      () => client().ask('GET /v1/connect/intentions/check', query),
      CHECK_FAILED,
    );
    terminal.print(Allowed ? 'Allowed' : 'Denied');
    return Allowed ? 0 : 1;
  },
});

export const intentionDelete = command({
  usage: 'intention delete [options] SRC DST | ID',
  about: `  Delete an intention. This cannot be reversed. The intention can be looked up via
  an exact source/destination match or via the unique intention ID.

      $ tribune intention delete web db`,
  api: 'server',
  flags: { ...messageFlag, ...tenancyFlags },
  async run({ args, terminal, client }) {
    const address = placeOf('DELETE', args);
    await withContext('Error deleting the intention', () => client().request(address));
    terminal.print('Intention deleted.');
    return 0;
  },
});
