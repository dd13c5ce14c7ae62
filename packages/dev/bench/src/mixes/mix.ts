import { Dice, range } from './dice';
import { drawRead, LOOKUPS, WAKE_UPS, WRITES, type Kind } from './kinds';

export interface RatedKind extends Kind {
  readonly perSecond: number;
}

/** The data of a datacenter, and what its applications ask. */
export interface Mix {
  readonly seed: number;
  /** Each has a token with rules of its own, and two blocking queries on each agent. */
  readonly teams: number;
  readonly keysPerTeam: number;
  readonly valueBytesMax: number;
  readonly services: number;
  readonly instancesMax: number;
  readonly nodes: number;
  /** This many of a hundred HTTP requests open a new connection. */
  readonly newConnectionPercent: number;
  readonly kinds: readonly RatedKind[];
}

/** Nothing may be tuned with this seed. */
export const README_SEED = 4;

/** No kind is rarer, so that a minute has enough of them for a 99th percentile. */
const PER_SECOND_MIN = 2;

export function drawMix(seed: number): Mix {
  const dice = new Dice(seed);
  const reads = (count: number, routes: RegExp): Kind[] => range(count).map(() => drawRead(dice, routes));
  const sharing = (perSecond: number, kinds: readonly Kind[]): RatedKind[] => {
    const weights = kinds.map(() => dice.between(1, 10));
    const unit = perSecond / weights.reduce((sum, weight) => sum + weight);
    return kinds.map((kind, at) => ({ ...kind, perSecond: Math.max(PER_SECOND_MIN, Math.round(weights[at]! * unit)) }));
  };
  const kinds = [
    ...sharing(dice.between(30, 120), reads(3, /^\/kv/)),
    ...sharing(dice.between(30, 100), reads(3, /^\/(health|catalog)\/service\//)),
    ...sharing(dice.between(20, 50), reads(7, /^(?!\/kv|\/(health|catalog)\/service\/)/)),
    ...sharing(dice.between(15, 50), dice.some(WRITES, 4)),
    ...sharing(dice.between(20, 100), dice.some(LOOKUPS, 2)),
    ...sharing(0, WAKE_UPS),
  ];
  return {
    ...{ seed, teams: dice.between(15, 60), keysPerTeam: 10 * dice.between(4, 16) },
    ...{ valueBytesMax: dice.between(500, 20_000), newConnectionPercent: dice.between(1, 20) },
    ...{ services: dice.between(50, 200), instancesMax: dice.between(5, 30), nodes: dice.between(50, 300) },
    kinds: [...new Map(kinds.map((kind) => [kind.name, kind])).values()],
  };
}
