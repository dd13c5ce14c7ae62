import { CommandError, expectArguments, usageError, withContext } from '../../errors/command-error';
import { duration, text, toggle } from '../../flags/flag';
import { printJson } from '../../json/exact-json';
import { columns } from '../../output/columns';
import { command } from '../command';

export const inviteCreate = command({
  usage: 'cluster invite create [options]',
  about: `  Prints an invitation for "tribune cluster join". Any number of client agents can
  use one until it expires. One for a server works once, and gives its holder the
  whole cluster. This command needs acl:write.

      $ tribune cluster invite create -ttl=720h > clients.invitation
      $ tribune cluster invite create -server`,
  api: 'server',
  flags: {
    server: toggle('Invite one server instead of client agents.'),
    ttl: duration('How long the invitation is valid. The default is 1h for a server, and 24h for client agents.'),
    'new-datacenter': text(
      'Invite the first server of this new datacenter, which federates with the present one.',
      '',
      'name',
    ),
  },
  async run({ flags, args, terminal, client }) {
    expectArguments(args);
    const { ttl = 0, 'new-datacenter': NewDatacenter } = flags;
    if (flags.ttl !== undefined && ttl <= 0) throw new CommandError('-ttl must be positive');
    const Role = flags.server || NewDatacenter !== '' ? 'server' : 'client';
    const body = printJson({ Role, NewDatacenter, ExpirationTTL: ttl });
    const { ID, ExpirationTime, Text } = await withContext('Failed to create the invitation', () =>
      client().ask('PUT /v1/acl/invitation', {}, { body }),
    );
    terminal.printError(`Invitation ${ID} is valid until ${toSeconds(ExpirationTime)}.`);
    terminal.print(Text);
    return 0;
  },
});

export const inviteList = command({
  usage: 'cluster invite list [options]',
  about: `  Lists the invitations that have not expired, and how often each was used. This
  command needs acl:read.`,
  api: 'server',
  flags: {},
  async run({ args, terminal, client }) {
    expectArguments(args);
    const all = await withContext('Failed to list the invitations', () => client().ask('GET /v1/acl/invitations', {}));
    const rows = all.map(({ ID, Role, NewDatacenter, ExpirationTime, Uses, LastNode }) => [
      ...[ID, NewDatacenter === '' ? Role : `first server of ${NewDatacenter}`, toSeconds(ExpirationTime)],
      ...[String(Uses), LastNode || '-'],
    ]);
    if (rows.length === 0) terminal.printError('There are no invitations.');
    else terminal.print(columns([['ID', 'For', 'Expires', 'Uses', 'Last used by'], ...rows]));
    return 0;
  },
});

export const inviteRevoke = command({
  usage: 'cluster invite revoke [options] ID',
  about: `  Revokes an invitation. The machines that have joined with it stay. This command
  needs acl:write.`,
  api: 'server',
  flags: {},
  async run({ args, terminal, client }) {
    const [id] = args;
    if (id === undefined || args.length > 1 || !/^[\da-f]+$/i.test(id))
      throw usageError('Name one invitation by the ID that "tribune cluster invite list" shows');
    await withContext('Failed to revoke the invitation', () => client().tell('DELETE /v1/acl/invitation/{id}', { id }));
    terminal.print(`Invitation ${id} is revoked.`);
    return 0;
  },
});

const toSeconds = (time: string): string => time.replace(/\.\d+/, '');
