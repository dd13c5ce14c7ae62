import type { HttpClient } from '@tribune/agent-client/http-client';
import { CommandError, withContext } from '../../errors/command-error';
import { int, text, texts } from '../../flags/flag';
import { addressOf } from '@tribune/http-api/address';
import { tenancyFlags } from '../../flags/http-flags';
import { printJson, type Json, type JsonObject } from '../../json/exact-json';
import { command } from '../command';
import { readIntention } from '../intention/intention';

interface ExposedService {
  readonly Name: string;
  readonly Hosts?: readonly string[] | null;
}
interface Listener {
  readonly Port: number;
  readonly Protocol: string;
  readonly Services?: readonly ExposedService[] | null;
}
/** The configuration entry `ingress-gateway`. */
interface IngressGateway {
  readonly Kind: string;
  readonly Name: string;
  readonly Listeners?: readonly Listener[] | null;
  readonly ModifyIndex?: number;
}

const KIND = 'ingress-gateway';

export const connectExpose = command({
  usage: 'connect expose [options]',
  about: `  Lets clients outside of the mesh reach a service through an ingress gateway,
  and allows the gateway to connect to it.

      $ tribune connect expose -ingress-gateway front -service web -port 8080 \\
          -protocol http -host web.example.com`,
  api: 'server',
  flags: {
    host: texts('Name of the host that leads to the service. This flag may be specified multiple times.'),
    'ingress-gateway': text('(Required) Name of the ingress gateway.'),
    port: int('(Required) Port of the gateway for this service.'),
    protocol: text('Protocol of the service. The default value is tcp.', 'tcp'),
    service: text('(Required) Name of the service.'),
    ...tenancyFlags,
  },
  async run({ flags, terminal, client }) {
    const { 'ingress-gateway': gateway, service, port, protocol, host } = flags;
    if (service === '') throw new CommandError('A service name must be given via the -service flag.');
    if (gateway === '')
      throw new CommandError('An ingress gateway service must be given via the -ingress-gateway flag.');
    if (port === 0) throw new CommandError('A port must be provided via the -port flag.');
    const before = await readGateway(client(), gateway);
    const exposed = { Name: service, ...(host.length > 0 && { Hosts: host }) };
    const after = withService(before, { port, protocol }, exposed);
    if (before.Listeners?.some(({ Port, Services }) => Port === port && Services?.some(({ Name }) => Name === service)))
      terminal.print(`Updating service definition for ${JSON.stringify(service)} on listener with port ${port}`);
    await write(client(), after);
    terminal.print(`Successfully updated config entry for ingress service ${JSON.stringify(gateway)}`);
    const names = `${JSON.stringify(gateway)} -> ${JSON.stringify(service)}`;
    const isNew = await allow(client(), gateway, service);
    terminal.print(isNew ? `Successfully set up intention for ${names}` : `Intention already exists for ${names}`);
    return 0;
  },
});

async function readGateway(client: HttpClient, name: string): Promise<IngressGateway> {
  const entry = await withContext('Error fetching existing ingress gateway configuration', () =>
    client.ask('GET /v1/config/{kind}/{name}', { kind: KIND, name }, { accepts: [404] }),
  );
  return entry ? (entry as unknown as IngressGateway) : { Kind: KIND, Name: name };
}

function withService(
  gateway: IngressGateway,
  { port, protocol }: { readonly port: number; readonly protocol: string },
  service: ExposedService,
): IngressGateway {
  const listeners = gateway.Listeners ?? [];
  const existing = listeners.find(({ Port }) => Port === port);
  if (existing && existing.Protocol !== protocol)
    throw new CommandError(
      `Listener on port ${port} already configured with conflicting protocol ${JSON.stringify(existing.Protocol)}`,
    );
  const before = existing?.Services ?? [];
  const at = before.findIndex(({ Name }) => Name === service.Name);
  const Services = at < 0 ? [...before, service] : before.with(at, service);
  const listener = { ...existing, Port: port, Protocol: protocol, Services };
  const Listeners = existing ? listeners.map((one) => (one === existing ? listener : one)) : [...listeners, listener];
  return { ...gateway, Listeners };
}

async function write(client: HttpClient, entry: IngressGateway): Promise<void> {
  const { Hash: _, ...body } = entry as unknown as JsonObject;
  const query = { cas: entry.ModifyIndex ?? 0 };
  const isWritten = await withContext('Error writing ingress config entry', () =>
    client.ask('PUT /v1/config', query, { body: printJson(body as Json) }),
  );
  if (!isWritten)
    throw new CommandError('Ingress config entry was changed while attempting to update, please try again.');
}

/** False if the gateway may connect already. */
async function allow(client: HttpClient, source: string, destination: string): Promise<boolean> {
  const pair = { source, destination };
  const existing = await withContext('Error looking up existing intention', () =>
    readIntention(client, addressOf('GET /v1/connect/intentions/exact', pair)),
  );
  if (existing?.Action === 'allow') return false;
  await withContext('Error upserting intention', () =>
    client.tell('PUT /v1/connect/intentions/exact', pair, {
      body: printJson({ SourceType: 'consul', Action: 'allow' }),
    }),
  );
  return true;
}
