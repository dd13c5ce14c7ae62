import { seededRandom, type Random } from '@tribune/platform';

export const range = (length: number): number[] => Array.from({ length }, (_, at) => at);

/** The distributions that a mix is drawn from. */
export class Dice {
  readonly random: Random;

  constructor(seed: number) {
    this.random = seededRandom(seed);
  }

  pick<T>(choices: readonly T[]): T {
    return choices[this.random.integer(choices.length)]!;
  }

  /** Returns this many different choices. */
  some<T>(choices: readonly T[], count: number): T[] {
    const left = [...choices];
    return range(count).flatMap(() => left.splice(this.random.integer(left.length), 1));
  }

  /** Each order of magnitude is equally likely. */
  between(min: number, max: number): number {
    return Math.floor(min * ((max + 1) / min) ** this.random.next());
  }

  /** Returns an index with a probability of about 1 / rank, as the popularity of names has. */
  popular(count: number): number {
    return this.between(1, count) - 1;
  }

  /** Returns the time until the next of some independent arrivals. */
  gapMs(perSecond: number): number {
    return (-Math.log(1 - this.random.next()) * 1_000) / perSecond;
  }
}
