import { RESPONSE_MS } from '@tribune/agent-client/time-limits';
import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { CommandError, expectArguments, withContext } from '../../errors/command-error';
import { int, pairs, text, texts } from '../../flags/flag';
import { formatFlag, isJson } from '../../flags/format-flag';
import { tenancyFlags } from '../../flags/http-flags';
import { messageFlag } from '../../flags/message-flag';
import { printJson } from '../../json/exact-json';
import { columns } from '../../output/columns';
import { command } from '../command';

type LeasedInstance = AnswerOf<HttpApi['PUT /v1/lease/register']>;
type LeaseRow = AnswerOf<HttpApi['GET /v1/lease/list']>[number];

const leaseFlag = { lease: text('(Required) The lease that "tribune lease register" has printed.') };

export const leaseRegister = command({
  usage: 'lease register [options]',
  about: `  Registers a service instance without an agent. It is removed when its lease is
  not renewed within the TTL.

      $ tribune lease register -name=web -port=8080 -ttl=1m -check-http=/health

  Any server or client agent accepts it. The address is by default that from
  which the command reaches the agent.`,
  api: 'server',
  flags: {
    address: text('Address of the instance.'),
    'check-http': text('A URL path that the servers request from the instance, to check it.', '', 'path'),
    'check-interval': text('Time between two checks.', '10s', 'duration'),
    id: text('ID of the instance, unique in the datacenter. By default the name with eight random characters.'),
    lease: text('Changes the registration that belongs to this lease. Needs -id.'),
    meta: pairs('Metadata of the instance. This flag may be specified multiple times.'),
    name: text('(Required) Name of the service.'),
    port: int('Port of the instance.'),
    tag: texts('Tag of the instance. This flag may be specified multiple times.'),
    ttl: text('The instance is removed when its lease was not renewed for this time.', '15s', 'duration'),
    ...formatFlag,
    ...messageFlag,
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    expectArguments(args);
    if (flags.name === '') throw new CommandError('Missing the required -name flag');
    const check = { HTTP: flags['check-http'], Interval: flags['check-interval'] };
    const body = {
      ...{ Name: flags.name, ID: flags.id, Port: flags.port, Address: flags.address, TTL: flags.ttl, Tags: flags.tag },
      Meta: Object.fromEntries(flags.meta),
      ...(flags.lease !== '' && { Lease: flags.lease }),
      ...(check.HTTP !== '' && { Checks: [check] }),
    };
    const instance = await withContext(`Error registering service "${flags.name}"`, () =>
      client().ask('PUT /v1/lease/register', {}, { body: printJson(body) }),
    );
    terminal.print(isJson(flags.format) ? printJson(instance, '    ') : described(instance));
    return 0;
  },
});

export const leaseRenew = command({
  usage: 'lease renew [options] ID',
  about: `  Renews the lease of a service instance: it stays for another TTL.

      $ tribune lease renew -lease=9f0d... web-5e9a11c2`,
  api: 'server',
  flags: { ...leaseFlag, ...formatFlag, ...tenancyFlags },
  async run({ flags, args, terminal, client }) {
    const { id, lease } = keyOf(args, flags);
    const instance = await withContext(`Error renewing the lease of "${id}"`, () =>
      client().ask('PUT /v1/lease/renew/{id}', { id, lease }, { silenceMsMax: RESPONSE_MS }),
    );
    terminal.print(isJson(flags.format) ? printJson(instance, '    ') : described(instance));
    return 0;
  },
});

export const leaseRelease = command({
  usage: 'lease release [options] ID',
  about: `  Removes a service instance that belongs to a lease.

      $ tribune lease release -lease=9f0d... web-5e9a11c2

  Let it finish its requests first: it gets no new ones, and is removed later.

      $ tribune lease release -lease=9f0d... -drain=30s web-5e9a11c2`,
  api: 'server',
  flags: {
    ...leaseFlag,
    drain: text('The instance gets no new requests for this time, and is then removed.', '', 'duration'),
    ...messageFlag,
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    const { id, lease } = keyOf(args, flags);
    const query = { lease, drain: flags.drain || undefined };
    await withContext(`Error releasing "${id}"`, () => client().tell('PUT /v1/lease/release/{id}', { id, ...query }));
    terminal.print(flags.drain === '' ? `Released: ${id}` : `Draining: ${id}, removed after ${flags.drain}`);
    return 0;
  },
});

export const leaseList = command({
  usage: 'lease list [options]',
  about: `  Lists the service instances that belong to a lease instead of an agent.

      $ tribune lease list -service=web`,
  api: 'server',
  flags: { service: text('Only instances of this service.'), ...formatFlag, ...tenancyFlags },
  async run({ flags, args, terminal, client }) {
    expectArguments(args);
    const query = { service: flags.service || undefined };
    const rows = await withContext('Error listing leases', () => client().ask('GET /v1/lease/list', query));
    if (isJson(flags.format)) terminal.print(printJson(rows, '    '));
    else if (rows.length === 0) terminal.printError('No service instance belongs to a lease.');
    else terminal.print(columns([['ID', 'Service', 'Address', 'Port', 'TTL', 'State'], ...rows.map(cellsOf)]));
    return 0;
  },
});

const cellsOf = ({ ID, Service, Address, Port, TTL, Draining }: LeaseRow): string[] => [
  ...[ID, Service, Address, String(Port), TTL, Draining ? 'draining' : 'active'],
];

const described = ({ ID, Lease, TTL, Address }: LeasedInstance): string =>
  columns([
    ['ID', ID],
    ['Lease', Lease],
    ['TTL', TTL],
    ['Address', Address],
  ]);

function keyOf(
  args: readonly string[],
  { lease }: { readonly lease: string },
): { readonly id: string; readonly lease: string } {
  const [id, ...more] = args;
  if (id === undefined || more.length > 0)
    throw new CommandError('Exactly one argument is needed: the ID of the instance');
  if (lease === '') throw new CommandError('Missing the required -lease flag');
  return { id, lease };
}
