import { isDefault, tenancyNamed, tenantParameters, type Tenancy } from '@tribune/agent-client/tenancy';
import { CommandError, withContext } from '../../errors/command-error';
import { int, pairs, text, texts } from '../../flags/flag';
import { tenancyFlags } from '../../flags/http-flags';
import { messageFlag } from '../../flags/message-flag';
import { type JsonObject, printJson } from '../../json/exact-json';
import { command } from '../command';

export const servicesRegister = command({
  usage: 'services register [options] [FILE...]',
  about: `  Register one or more services using the local agent API. Services can be
  registered from standard configuration files (HCL or JSON) or using flags.
  The service is registered and the command returns. The caller must remember
  to call "tribune services deregister" or a similar API to deregister the
  service when complete.

      $ tribune services register web.json`,
  api: 'server',
  flags: {
    address: text('Address of the service to register for arg-based registration.'),
    id: text(
      "ID of the service to register for arg-based registration. If this isn't set, it will default to the -name value.",
    ),
    kind: text("The services 'kind'"),
    meta: pairs(
      'Metadata to set on the service, formatted as key=value. This flag may be specified multiple times to set multiple meta fields.',
      'value',
    ),
    name: text('Name of the service to register for arg-based registration.'),
    port: int('Port of the service to register for arg-based registration.'),
    socket: text(
      'Path to the Unix domain socket to register for arg-based registration (conflicts with address and port).',
    ),
    tag: texts('Tag to add to the service. This flag can be specified multiple times to set multiple tags.'),
    'tagged-address': pairs(
      'Tagged address to set on the service, formatted as key=value. This flag may be specified multiple times to set multiple addresses.',
      'value',
    ),
    ...messageFlag,
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    if (args.length === 0 && flags.name === '')
      throw new CommandError('Service registration requires at least one argument or flags.');
    if (args.length > 0 && (flags.name !== '' || flags.id !== ''))
      throw new CommandError('Service registration requires arguments or -id, not both.');
    const services = args.length > 0 ? readDefinitions(args) : [{ name: flags.name, body: fromFlags(flags) }];
    if (services.length === 0) terminal.printError(`WARNING: No service is defined in ${args.join(', ')}`);
    for (const { name, body } of services) {
      await withContext(`Error registering service "${name}"`, () =>
        client().tell('PUT /v1/agent/service/register', {}, { body: printJson(body) }),
      );
      terminal.print(`Registered service: ${name}`);
    }
    return 0;
  },
});

interface ServiceFlags {
  readonly kind: string;
  readonly id: string;
  readonly name: string;
  readonly address: string;
  readonly port: number;
  readonly socket: string;
  readonly tag: readonly string[];
  readonly meta: ReadonlyMap<string, string>;
  readonly 'tagged-address': ReadonlyMap<string, string>;
}

function fromFlags(flags: ServiceFlags): JsonObject {
  const tagged = [...flags['tagged-address']].map(([tag, address]) => [tag, hostPort(address)] as const);
  return {
    ...(flags.kind !== '' && { Kind: flags.kind }),
    ...(flags.id !== '' && { ID: flags.id }),
    Name: flags.name,
    Address: flags.address,
    Port: flags.port,
    ...(flags.socket !== '' && { SocketPath: flags.socket }),
    Tags: flags.tag,
    Meta: Object.fromEntries(flags.meta),
    TaggedAddresses: Object.fromEntries(tagged),
  };
}

function hostPort(text: string): JsonObject {
  const match = /^(?:\[([^\]]*)\]|([^:]*)):(.*)$/.exec(text);
  if (!match) throw new CommandError(`Invalid Tagged address: address ${text}: missing port in address`);
  if (!/^\d+$/.test(match[3]!))
    throw new CommandError(`Invalid Tagged address: invalid port ${JSON.stringify(match[3])}`);
  return { Address: match[1] ?? match[2]!, Port: Number(match[3]) };
}

export const servicesDeregister = command({
  usage: 'services deregister [options] [FILE...]',
  about: `  Deregister one or more services that were previously registered with the local
  agent.

      $ tribune services deregister web.json db.json

  The -id flag may be used to deregister a single service by ID:

      $ tribune services deregister -id=web

  This command must be run against the same agent where the service was
  registered.`,
  api: 'server',
  flags: { id: text('ID to delete. This must not be set if arguments are given.'), ...messageFlag, ...tenancyFlags },
  async run({ flags, args, terminal, client }) {
    if (args.length === 0 && flags.id === '')
      throw new CommandError('Service deregistration requires at least one argument or -id.');
    if (args.length > 0 && flags.id !== '')
      throw new CommandError('Service deregistration requires arguments or -id, not both.');
    const services = flags.id === '' ? readDefinitions(args) : [{ id: flags.id, name: '', body: {} }];
    for (const { id, name, body } of services) {
      await withContext(`Error deregistering service "${name}"`, () =>
        client().tell('PUT /v1/agent/service/deregister/{id}', { id, ...tenantParameters(tenancyIn(body)) }),
      );
      terminal.print(`Deregistered service: ${id}`);
    }
    return 0;
  },
});

/** Files spell their keys in any letter case. */
function tenancyIn(definition: JsonObject): Tenancy {
  const valueOf = (key: string): string | undefined =>
    Object.entries(definition).find(([name]) => name.toLowerCase() === key)?.[1] as string | undefined;
  const [namespace, partition] = [valueOf('namespace'), valueOf('partition')];
  // Clusters without namespaces accept `default` in a file, but not as a parameter.
  return isDefault(namespace) && isDefault(partition) ? {} : tenancyNamed(namespace, partition);
}

/** A service from a configuration file. */
export interface FoundService {
  readonly id: string;
  readonly name: string;
  /** As in the file; `/v1/agent/service/register` accepts the same keys. */
  readonly body: JsonObject;
}

/** Reads the services from HCL or JSON files. The launcher has the parser. */
export function readDefinitions(paths: readonly string[]): readonly FoundService[] {
  const { readServiceFiles } = require('@tribune/config') as typeof import('@tribune/config');
  const { services, problems } = readServiceFiles(paths);
  if (problems.length > 0) throw new CommandError(`Error: ${problems.join('\n       ')}`);
  return services as readonly FoundService[];
}
