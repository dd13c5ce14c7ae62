import { CommandError, withContext } from '../../errors/command-error';
import { pairs, text } from '../../flags/flag';
import { partitionFlag } from '../../flags/http-flags';
import { messageFlag } from '../../flags/message-flag';
import { printJson, type JsonObject } from '../../json/exact-json';
import { readArgument } from '../../terminal/read-argument';
import { command } from '../command';
import { formatFlag, isJson, nameFlag, requireName } from './peering';

const connectFlags = {
  ...nameFlag,
  meta: pairs(
    'Metadata to associate with the peering, formatted as key=value. This flag may be specified multiple times to set multiple meta fields.',
  ),
  ...messageFlag,
  ...partitionFlag,
};

/** Members of both requests. Go leaves out what is empty, and sorts maps. */
const commonFields = (partition: string, meta: ReadonlyMap<string, string>): JsonObject => ({
  ...(partition !== '' && { Partition: partition }),
  ...(meta.size > 0 && { Meta: Object.fromEntries([...meta].sort(([a], [b]) => (a < b ? -1 : 1))) }),
});

export const peeringGenerateToken = command({
  usage: 'peering generate-token [options] -name NAME',
  about: `  Prints a token with which another cluster can connect to this one, once. A
  new token for the same name replaces an unused one.

      $ tribune peering generate-token -name west-dc

  With a load balancer in front of the servers:

      $ tribune peering generate-token -name west-dc \\
          -server-external-addresses lb.example.com:8503`,
  api: 'client',
  flags: {
    ...connectFlags,
    ...formatFlag,
    'server-external-addresses': text(
      'A comma-separated list of addresses, each <host or IP>:port, under which the other cluster reaches the servers of this one. It replaces their own addresses in the token.',
    ),
  },
  async run({ flags, terminal, client }) {
    const { name, meta, partition, 'server-external-addresses': addresses } = flags;
    requireName(name);
    const wantsJson = isJson(flags.format);
    const request = {
      PeerName: name,
      ...commonFields(partition, meta),
      ...(addresses !== '' && { ServerExternalAddresses: addresses.split(',') }),
    };
    const { PeeringToken } = await withContext(`Error generating peering token for ${name}`, () =>
      client().ask('POST /v1/peering/token', {}, { body: printJson(request) }),
    );
    terminal.print(wantsJson ? printJson({ PeeringToken }) : PeeringToken);
    return 0;
  },
});

export const peeringEstablish = command({
  usage: 'peering establish [options] -name NAME -peering-token TOKEN',
  about: `  Connects this cluster with the issuer of the peering token. A token can be
  used once.

      $ tribune peering establish -name east-dc -peering-token @east.token`,
  api: 'client',
  flags: {
    ...connectFlags,
    'peering-token': text(
      '(Required) The peering token from the accepting cluster, @ and the path of a file with it, or - to read it from stdin. Other users of this computer can see the arguments of a command.',
    ),
  },
  async run({ flags, terminal, client }) {
    const { name, meta, partition, 'peering-token': given } = flags;
    requireName(name);
    if (given === '') throw new CommandError('Missing the required -peering-token flag');
    const PeeringToken = (await readArgument(given, terminal.stdin)).toString().trim();
    const body = printJson({ PeerName: name, PeeringToken, ...commonFields(partition, meta) });
    await withContext(`Error establishing peering for ${name}`, () =>
      client().tell('POST /v1/peering/establish', {}, { body }),
    );
    terminal.print(`Successfully established peering connection with ${name}`);
    return 0;
  },
});

export const peeringDelete = command({
  usage: 'peering delete [options] -name NAME',
  about: `  Ends the connection with another cluster. Services of one are then no longer
  found in the other.

      $ tribune peering delete -name west-dc`,
  api: 'client',
  flags: { ...nameFlag, ...messageFlag, ...partitionFlag },
  async run({ flags: { name }, terminal, client }) {
    requireName(name);
    await withContext(`Error deleting peering for ${name}`, () => client().tell('DELETE /v1/peering/{name}', { name }));
    terminal.print(`Successfully submitted peering connection, ${name}, for deletion`);
    return 0;
  },
});
