import type { HttpClient } from '@tribune/agent-client/http-client';
import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { CommandError, usageError, withContext } from '../errors/command-error';
import { toggle } from '../flags/flag';
import { partitionFlag } from '../flags/http-flags';
import { command } from './command';

export const rtt = command({
  usage: 'rtt [options] node1 [node2]',
  about: `  Estimates the round trip time between two nodes using the network coordinate
  model of the cluster.

  At least one node name is required. If the second node name isn't given, it
  is set to the agent's node name. Note that these are node names as "tribune
  members" would show, not IP addresses.

  By default, the two nodes are assumed to be nodes in the local datacenter and
  the LAN coordinates are used. If the -wan option is given, then the WAN
  coordinates are used, and the node names must be suffixed by a period and the
  datacenter (eg. "myserver.dc1").`,
  api: 'client',
  flags: { wan: toggle('Use WAN coordinates instead of LAN coordinates.'), ...partitionFlag },
  async run({ flags: { wan }, args, terminal, client }) {
    if (args.length < 1 || args.length > 2) throw usageError('One or two node names must be specified');
    const from = args[0]!;
    const to = args[1] ?? (await ownName(client(), wan));
    const find = wan ? await wanCoordinates(client(), [from, to]) : await lanCoordinates(client(), [from, to]);
    const estimate = distanceMs(coordinateOf(find, from), coordinateOf(find, to));
    const pool = wan ? 'WAN' : 'LAN';
    terminal.print(`Estimated ${from} <-> ${to} rtt: ${estimate.toFixed(3)} ms (using ${pool} coordinates)`);
    return 0;
  },
});

const isSameName = (one: string, other: string): boolean => one.toLowerCase() === other.toLowerCase();

type Find = (node: string) => Coordinate | undefined;

function coordinateOf(find: Find, node: string): Coordinate {
  const coordinate = find(node);
  if (!coordinate) throw new CommandError(`Could not find a coordinate for node ${JSON.stringify(node)}`);
  return coordinate;
}

async function ownName(client: HttpClient, wan: boolean): Promise<string> {
  const { Config } = await withContext('Unable to look up agent info', () => client.ask('GET /v1/agent/self'));
  return wan ? `${Config.NodeName}.${Config.Datacenter}` : Config.NodeName;
}

type Entry = AnswerOf<HttpApi['GET /v1/coordinate/nodes']>[number];
type Coordinate = Entry['Coord'];

async function lanCoordinates(client: HttpClient, names: readonly string[]): Promise<Find> {
  const entries = await withContext('Error getting coordinates', () => client.ask('GET /v1/coordinate/nodes'));
  const entriesOf = (node: string): readonly Entry[] => entries.filter((one) => isSameName(one.Node, node));
  // Client agents are in one network segment. Who is in several is a server, and in all.
  const only = names.map(entriesOf).filter(({ length }) => length === 1);
  const { Segment: segment = '' } = only[only.length - 1]?.[0] ?? {};
  return (node) => entriesOf(node).find(({ Segment = '' }) => Segment === segment)?.Coord;
}

async function wanCoordinates(client: HttpClient, names: readonly string[]): Promise<Find> {
  if (names.some((name) => !name.includes('.')))
    throw new CommandError('Node names must be specified as <node name>.<datacenter> with -wan');
  const areas = await withContext('Error getting coordinates', () => client.ask('GET /v1/coordinate/datacenters'));
  return (name) => {
    // The datacenter is what follows the last period; node names may have periods too.
    const at = name.lastIndexOf('.');
    const area = areas.find((one) => one.Datacenter === name.slice(at + 1));
    return area?.Coordinates.find((one) => isSameName(one.Node, name.slice(0, at)) || isSameName(one.Node, name))
      ?.Coord;
  };
}

/** Estimated round trip time, as Serf computes it: a non-positive adjusted value counts as unadjusted. */
function distanceMs(a: Coordinate, b: Coordinate): number {
  const squares = a.Vec.map((value, at) => (value - (b.Vec[at] ?? 0)) ** 2);
  const raw = Math.sqrt(squares.reduce((sum, one) => sum + one, 0)) + a.Height + b.Height;
  const adjusted = raw + a.Adjustment + b.Adjustment;
  return (adjusted > 0 ? adjusted : raw) * 1000;
}
