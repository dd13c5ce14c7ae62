/**
 * Links that fail permanently while all servers work. (Cloudflare had an outage of six hours in 2020 because three
 * servers could not all reach each other.)
 */
import { shuffle, type Random } from '@tribune/platform';

type Cut = readonly [from: number, to: number];

const both = (a: number, b: number): Cut[] => [
  [a, b],
  [b, a],
];

/** The links to cut among servers 0…count-1 when `leader` leads. */
const LINK_FAULTS = {
  /** One follower does not receive messages of the leader. */
  'leader to one': (leader: number, [follower]: readonly number[]): Cut[] => [[leader, follower!]],
  /** The leader does not receive messages of one follower. */
  'one to leader': (leader: number, [follower]: readonly number[]): Cut[] => [[follower!, leader]],
  /** Cloudflare's case: the leader and a minority of followers cannot reach each other. */
  'partial mesh': (leader: number, followers: readonly number[]): Cut[] =>
    followers.slice(0, Math.floor(followers.length / 2)).flatMap((follower) => both(leader, follower)),
  /** Links between followers only. */
  'between followers': (_leader: number, followers: readonly number[]): Cut[] =>
    followers.slice(1).flatMap((follower, i) => both(followers[i]!, follower)),
  /** One follower is connected with all servers, and the others only with it: only that one can lead. */
  hub: (leader: number, [hub, ...others]: readonly number[]): Cut[] => {
    const spokes = [leader, ...others].filter((each) => each !== hub);
    return spokes.flatMap((one, i) => spokes.slice(i + 1).flatMap((other) => both(one, other)));
  },
} satisfies Record<string, (leader: number, followers: readonly number[]) => Cut[]>;

export type LinkFault = keyof typeof LINK_FAULTS;
export const LINK_FAULT_NAMES = Object.keys(LINK_FAULTS) as LinkFault[];

export function cutsOf(fault: LinkFault, leader: number, count: number, random: Random): readonly Cut[] {
  const followers = Array.from({ length: count }, (_, i) => i).filter((each) => each !== leader);
  return LINK_FAULTS[fault](leader, shuffle(followers, random));
}
