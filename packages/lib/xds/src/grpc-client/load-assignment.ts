import { isIP } from 'node:net';
import { endpointOf, type Endpoint } from '@tribune/mesh';
import { distanceBetween, levelsOf, sharesOf, type CheckServiceNode, type Locality } from '@tribune/model';
import { socketAddress, type Message } from '../resources/message';

/** Instances of one target of a discovery chain. */
export interface Target {
  readonly instances: readonly CheckServiceNode[];
  /** Instances with warnings count as unhealthy. */
  readonly onlyPassing: boolean;
  readonly isRemote: boolean;
}

interface Options {
  /** Of the client. */
  readonly locality: Locality | null;
  /** Requests are assigned by a hash. */
  readonly isHashed: boolean;
}

interface Placed {
  readonly endpoint: Endpoint;
  readonly locality: Locality;
  /** Clients use instances of a higher number only while all others cannot be reached. */
  readonly distance: number;
  /** Of its weight: how much of the requests those at its distance get. */
  readonly factor: number;
}

const NOWHERE: Locality = { region: '', zone: '' };

/**
 * The instances of a cluster for gRPC clients: healthy ones only. Those of the next target come after those of the one before, and
 * with a locality of the client, those nearby come first. When too few of these are healthy, the next ones get a part of the requests.
 */
export function loadAssignment(clusterName: string, targets: readonly Target[], options: Options): Message {
  const placed = distinct(targets.flatMap((target, place) => placedIn(target, place, options.locality)));
  const distances = [...new Set(placed.map(({ distance }) => distance))].sort((a, b) => a - b);
  const groups = new Map<string, Placed[]>();
  for (const one of placed) {
    const name = groupName(one, options.isHashed);
    const members = groups.get(name);
    if (members) members.push(one);
    else groups.set(name, [one]);
  }
  return {
    clusterName,
    endpoints: [...groups.values()].map((members) => group(members, distances.indexOf(members[0]!.distance), options)),
  };
}

const DISTANCES = 3;
/** Weights are whole numbers: the sum of those of levels that share requests. */
const SHARED_WEIGHT = 10_000;

function placedIn(
  { instances, onlyPassing, isRemote }: Target,
  place: number,
  own: Locality | null,
): readonly Placed[] {
  const endpoints = instances
    .map((instance) => endpointOf(instance, { onlyPassing, isRemote }))
    // Clients refuse everything when one address is a name.
    .filter(({ address }) => isIP(address) > 0);
  const levels = levelsOf(endpoints, ({ locality = null }) => distanceBetween(own, locality));
  const shares = sharesOf(levels, isHealthy);
  const isShared = shares.filter((share) => share > 0).length > 1;
  return levels.flatMap(({ distance, members }, at) => {
    const share = shares[at]!;
    const healthy = members.filter(isHealthy);
    const total = healthy.reduce((sum, { weight }) => sum + weight, 0);
    const isNow = isShared && share > 0;
    return healthy.map((endpoint) => ({
      endpoint,
      locality: endpoint.locality ?? NOWHERE,
      distance: place * DISTANCES + (isNow ? 0 : distance),
      factor: isNow ? (share * SHARED_WEIGHT) / total : 1,
    }));
  });
}

const isHealthy = (endpoint: Endpoint): boolean => endpoint.isHealthy;

/** Clients refuse everything when an address is there twice. */
function distinct(placed: readonly Placed[]): readonly Placed[] {
  const seen = new Set<string>();
  return placed.filter(({ endpoint: { address, port } }) => seen.size < seen.add(`${address} ${port}`).size);
}

/** Clients choose between localities by weight, and inside of one in turn: instances with the same weight are together. */
const groupName = ({ distance, locality: { region, zone }, endpoint }: Placed, isHashed: boolean): string =>
  JSON.stringify([distance, region, zone, isHashed ? 0 : endpoint.weight]);

function group(members: readonly Placed[], priority: number, { isHashed }: Options): Message {
  const { locality, endpoint, factor } = members[0]!;
  const weight = Math.max(1, Math.round(factor * (isHashed ? 1 : endpoint.weight * members.length)));
  return {
    locality: { ...locality, subZone: isHashed ? '' : `weight ${endpoint.weight}` },
    priority,
    loadBalancingWeight: weight,
    lbEndpoints: members.map((one) => ({
      endpoint: { address: socketAddress(one.endpoint.address, one.endpoint.port) },
      loadBalancingWeight: isHashed ? one.endpoint.weight : undefined,
    })),
  };
}
