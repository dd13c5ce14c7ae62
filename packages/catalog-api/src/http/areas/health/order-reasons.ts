import {
  distanceBetween,
  isAnswered,
  levelsOf,
  localityOf,
  sharesOf,
  type CheckServiceNode,
  type Locality,
} from '@tribune/model';
import type { Reason } from './reason';

/** Who gets the nearest instances first. */
export interface NearCallers {
  readonly locality: Locality;
  /** Such as `in DNS`. */
  readonly where: string;
  readonly onlyPassing: boolean;
}

const PLACES = ['First', 'Second', 'Third'];

/** Why a healthy instance comes before or after others. */
export function orderReasons(
  instances: readonly CheckServiceNode[],
  { locality, where, onlyPassing }: NearCallers,
): (instance: CheckServiceNode) => Reason | undefined {
  const isWell = (instance: CheckServiceNode): boolean => isAnswered(instance, onlyPassing);
  const distanceOf = (instance: CheckServiceNode) => distanceBetween(locality, localityOf(instance));
  const levels = levelsOf(instances, distanceOf);
  const shares = sharesOf(levels, isWell);
  const texts = new Map(
    levels.map(({ distance, members }, place) => {
      const healthy = `${members.filter(isWell).length} of ${members.length} instances healthy`;
      const share = `${Math.round(shares[place]! * 100)} % of the requests`;
      return [distance, `${PLACES[place]} ${where}: ${sameAs(distance, locality)} gets ${share}, with ${healthy}`];
    }),
  );
  return (instance) => (isWell(instance) ? { Kind: 'locality', Text: texts.get(distanceOf(instance))! } : undefined);
}

function sameAs(distance: number, { region, zone }: Locality): string {
  if (distance === 2) return `what is outside of ${region}`;
  const rest = distance === 1 ? 'the rest of ' : '';
  return `${rest}${zone === '' || distance === 1 ? `the region ${region}` : `the zone ${region}/${zone}`}`;
}
