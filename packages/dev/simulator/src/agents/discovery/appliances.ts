import type { Agent } from '../deployment';
import { TOKENS } from '../settings';
import { BOUNDS, Fact, type Reader } from './model';
import { serviceDomainOf } from './readers/queries';
import type { World } from './world';

const token = TOKENS.operator;
const STAY_MS = 6_000;

/** Returns the address that an agent has for the appliance, '' if it has none, and nothing if the request fails. */
type Lookup = (agent: Agent) => Promise<string | undefined>;

/** A node and a service appear under names that were looked up before, move, and disappear. */
export async function replaceAppliance(world: World): Promise<void> {
  const { cluster, timeline, host } = world;
  const name = `box-${world.nextNumber()}`;
  const [Node, addresses] = [`${name}.rack`, [host.newAddress(), host.newAddress()]];
  const address = new Fact(world.disturbances, '');
  const agents = [timeline.pick(cluster.servers), timeline.pick(cluster.clientAgents)];
  const review = async (): Promise<void> => {
    for (const agent of agents)
      for (const [via, lookUp] of Object.entries(lookupsOf(world, name, addresses)))
        await check(
          world,
          { via: `${via} of ${name}`, agent: agent.name, consistency: 'stale' },
          address,
          lookUp(agent),
        );
  };
  await review();
  for (const Address of [...addresses, '']) {
    const Service = { Service: name, Tags: ['v1'], Namespace: cluster.namespace || undefined };
    const body = Address ? { Node, Address, Service } : { Node };
    await world.write(address, Address, { line: `PUT /catalog/${Address ? '' : 'de'}register`, body, token });
    await world.pause(BOUNDS.copy + BOUNDS.sync, STAY_MS);
    await review();
  }
}

async function check(world: World, reader: Reader, address: Fact<string>, lookup: ReturnType<Lookup>): Promise<void> {
  const sentMs = world.nowMs;
  const [seen, request] = [await lookup, world.since(sentMs)];
  if (seen === undefined) world.report(world.checker.checkFailure(reader, request, 'an error'));
  else world.report(world.checker.checkValue('trueAnswers', reader, request, address, seen));
}

function lookupsOf({ cluster }: World, name: string, addresses: readonly string[]): Record<string, Lookup> {
  const { clients, namespace } = cluster;
  const resolving =
    (host: string): Lookup =>
    async (agent) => {
      const { code, addresses: found } = await clients.resolve(agent, host);
      return code === (found.length > 0 ? 'NOERROR' : 'NXDOMAIN') ? found.join() : undefined;
    };
  return {
    'the DNS node': resolving(`${name.toUpperCase()}.rack.node.consul`),
    'the DNS tag': resolving(`v1.${name}.${serviceDomainOf(namespace)}`),
    'the catalog node': async (agent) => {
      const { status, text } = await clients.http(agent, { path: `/catalog/node/${name}.rack?stale`, token });
      return status === 200 ? (/"Address": ?"([^"]+)"/.exec(text)?.[1] ?? '') : undefined;
    },
    'the reverse lookup': async (agent) => {
      for (const address of addresses) {
        const reversed = `${address.split('.').toReversed().join('.')}.in-addr.arpa`;
        const { code, records } = await clients.lookUp(agent, { type: 'PTR', name: reversed });
        if (records.some((one) => one.type === 'PTR' && one.data.startsWith(`${name}.`))) return address;
        if (code !== 'NXDOMAIN') return undefined;
      }
      return '';
    },
  };
}
