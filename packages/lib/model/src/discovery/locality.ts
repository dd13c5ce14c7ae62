import type { CheckServiceNode, Locality } from '../catalog';

/**
 * Which instances come first for somebody at a place: those of the same zone, then those of the same region, then the others. HTTP, gRPC,
 * DNS, the mesh and the explanation of answers use the same functions.
 */

/** 0: the same zone. 1: the same region. 2: elsewhere, or nobody knows. */
export type Distance = 0 | 1 | 2;

/** The instances at one distance. */
export interface Level<T> {
  readonly distance: Distance;
  readonly members: readonly T[];
}

/** From `<region>/<zone>` or `<region>`; null for ''. */
export function parseLocality(text: string): Locality | null {
  const [region = '', ...zone] = text.split('/');
  return region === '' ? null : { region, zone: zone.join('/') };
}

export const localityText = ({ region, zone }: Locality): string => (zone === '' ? region : `${region}/${zone}`);

/** Where an instance is: what it was registered with, else the place of its node. */
export const localityOf = ({ node, service }: Pick<CheckServiceNode, 'node' | 'service'>): Locality | null =>
  service.locality ?? node.locality;

/** Who names no region is equally far from everything, and who names no zone is in all zones of the region. */
export function distanceBetween(own: Locality | null, other: Locality | null): Distance {
  if (!own?.region) return 0;
  if (own.region !== other?.region) return 2;
  return own.zone === '' || own.zone === other.zone ? 0 : 1;
}

/** The nearest level first, without empty ones. The members of a level keep their order. */
export function levelsOf<T>(rows: readonly T[], distanceOf: (row: T) => Distance): readonly Level<T>[] {
  const levels = ([0, 1, 2] as const).map((distance) => ({ distance, members: [] as T[] }));
  for (const row of rows) levels[distanceOf(row)]!.members.push(row);
  return levels.filter(({ members }) => members.length > 0);
}

/** How much more than its usual part an instance can take, so that a few failures move no requests: Envoy's default. */
const OVERPROVISIONING = 1.4;

/**
 * The part of the requests that each level gets, as Envoy divides them: all go to the first one while at least 5 of its 7 instances are healthy.
 * Below that, what they cannot take goes to the next level. The parts add up to 1, or to 0 when no instance is healthy.
 */
export function sharesOf<T>(levels: readonly Level<T>[], isHealthy: (row: T) => boolean): readonly number[] {
  const capacities = levels.map(({ members }) =>
    Math.min(1, (OVERPROVISIONING * members.filter(isHealthy).length) / members.length),
  );
  const total = Math.min(
    1,
    capacities.reduce((sum, one) => sum + one, 0),
  );
  let left = total === 0 ? 0 : 1;
  return capacities.map((capacity) => {
    const share = Math.min(left, total === 0 ? 0 : capacity / total);
    left -= share;
    return share;
  });
}
