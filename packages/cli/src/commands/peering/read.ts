import type { HttpClient } from '@tribune/agent-client/http-client';
import { CommandError, withContext } from '../../errors/command-error';
import { partitionFlag } from '../../flags/http-flags';
import { printJson } from '../../json/exact-json';
import { known } from '../../json/known-members';
import { command } from '../command';
import { formatFlag, isJson, nameFlag, requireName } from './peering';
import { PEERING, type Peering } from './objects';
import { peeringTable, peeringText } from './peering-text';

const peeringOf = (answer: object): Peering => known(PEERING, answer) as unknown as Peering;

async function peeringNamed(client: HttpClient, name: string): Promise<Peering> {
  const peering = await withContext('Error reading peering', () =>
    client.ask('GET /v1/peering/{name}', { name }, { accepts: [404] }),
  );
  if (!peering) throw new CommandError(`No peering with name ${name} found.`);
  return peeringOf(peering);
}

export const peeringRead = command({
  usage: 'peering read [options] -name NAME',
  about: `  Shows the state of the connection with another cluster. If there is none with
  this name, the exit code is not zero.

      $ tribune peering read -name west-dc`,
  api: 'client',
  flags: { ...nameFlag, ...formatFlag, ...partitionFlag },
  async run({ flags: { name, format }, terminal, client }) {
    requireName(name);
    const wantsJson = isJson(format);
    const peering = await peeringNamed(client(), name);
    terminal.print(wantsJson ? printJson(peering) : peeringText(peering));
    return 0;
  },
});

export const peeringList = command({
  usage: 'peering list [options]',
  about: `  Lists the connections with other clusters, sorted by name.

      $ tribune peering list`,
  api: 'client',
  flags: { ...formatFlag, ...partitionFlag },
  async run({ flags: { format }, terminal, client }) {
    const wantsJson = isJson(format);
    const answer = await withContext('Error listing peerings', () => client().ask('GET /v1/peerings'));
    const peerings = (answer ?? []).map(peeringOf).sort((a, b) => (a.Name < b.Name ? -1 : 1));
    if (wantsJson) terminal.print(printJson(peerings));
    else terminal.print(peerings.length === 0 ? 'There are no peering connections.' : peeringTable(peerings));
    return 0;
  },
});

export const peeringExportedServices = command({
  usage: 'peering exported-services [options] -name NAME',
  about: `  Lists the services that another cluster may use. "tribune services export"
  adds one.

      $ tribune peering exported-services -name west-dc`,
  api: 'client',
  flags: { ...nameFlag, ...formatFlag, ...partitionFlag },
  async run({ flags: { name, format }, terminal, client }) {
    requireName(name);
    const wantsJson = isJson(format);
    const services = (await peeringNamed(client(), name)).StreamStatus.ExportedServices ?? [];
    terminal.print(wantsJson ? printJson(services.map((ID) => ({ ID }))) : services.join('\n'));
    return 0;
  },
});
