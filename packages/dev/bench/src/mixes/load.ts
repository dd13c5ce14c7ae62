import { randomBytes } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { messageOf } from '@tribune/platform';
import { Latencies } from '../measure';
import { inParallel } from '../scale/api';
import { Dice, range } from './dice';
import type { Caller, Kind } from './kinds';
import type { Mix, RatedKind } from './mix';
import { namesOf } from './population';
import type { Site } from './site';

const HURRIED_IN_FLIGHT = 8;

/** Sends the requests of a mix. They arrive at random times, whether or not earlier ones have been answered. */
export class Load {
  /** Only successful requests have a latency. */
  latencies = new Map<string, Latencies>();
  ofAllKinds = new Latencies();
  failures: string[] = [];
  /** Each kind has its own dice, so both programs get the same requests, whatever their timing. */
  private readonly dice: readonly Dice[];
  private readonly hurriedDice: Dice;
  /** Holds the last write to each watched path. */
  private readonly markings = new Map<string, Promise<unknown>>();
  private marks = 0;

  constructor(
    private readonly mix: Mix,
    private readonly sites: readonly Site[],
    private readonly scale: number,
  ) {
    this.dice = mix.kinds.map((_, at) => new Dice(mix.seed * 1_000 + at));
    this.hurriedDice = new Dice(mix.seed * 1_000 - 1);
    this.reset();
  }

  reset(): void {
    this.latencies = new Map(this.mix.kinds.map(({ name }) => [name, new Latencies()]));
    this.ofAllKinds = new Latencies();
    this.failures = [];
  }

  async apply(seconds: number): Promise<void> {
    const sent: Promise<void>[] = [];
    const startMs = performance.now();
    const arrive = async (kind: RatedKind, dice: Dice): Promise<void> => {
      const perSecond = kind.perSecond * this.scale;
      for (let dueMs = dice.gapMs(perSecond); dueMs < seconds * 1_000; dueMs += dice.gapMs(perSecond)) {
        const waitMs = startMs + dueMs - performance.now();
        if (waitMs > 0) await pause(waitMs);
        sent.push(this.time(kind, this.drawCaller(dice)));
      }
    };
    await Promise.all(this.mix.kinds.map((kind, at) => arrive(kind, this.dice[at]!)));
    await Promise.all(sent);
  }

  /** Sends this many requests as fast as they are served, each kind in proportion to its rate. */
  async hurry(count: number): Promise<void> {
    const dice = this.hurriedDice;
    const shares = this.mix.kinds.flatMap((kind) => range(kind.perSecond).map(() => kind));
    await inParallel(range(count), HURRIED_IN_FLIGHT, () => this.time(dice.pick(shares), this.drawCaller(dice)));
  }

  private async time({ name, send }: Kind, caller: Caller): Promise<void> {
    const startMs = performance.now();
    try {
      await send(caller);
      for (const latencies of [this.latencies.get(name)!, this.ofAllKinds]) latencies.add(performance.now() - startMs);
    } catch (error) {
      this.failures.push(`${name}: ${messageOf(error)}`);
    }
  }

  /** The writes to a path take turns. An earlier mark could otherwise replace a later one before the watcher has seen that. */
  private mark(path: string, watcher: Site, write: (mark: string) => Promise<unknown>): Promise<unknown> {
    const number = ++this.marks;
    const send = (): Promise<unknown> => write(`mark-${number}`);
    const written = this.markings.get(path)?.then(send, send) ?? send();
    this.markings.set(path, written);
    return Promise.all([watcher.sees(path, number), written]);
  }

  private drawCaller(dice: Dice): Caller {
    const { mix } = this;
    const [site, other] = dice.some(this.sites, 2) as [Site, Site];
    const [team, valueBytes] = [dice.popular(mix.teams), dice.between(20, mix.valueBytesMax)];
    const api = site.clients[team]![dice.random.integer(100) < mix.newConnectionPercent ? 'brief' : 'lasting'];
    const names: Record<string, string> = { ...namesOf(mix, team, dice), session: site.session };
    const fill = (text: string): string => text.replace(/\{(\w+)\}/g, (_, name: string) => names[name]!);
    return {
      fill,
      value: () => randomBytes(valueBytes),
      resolve: (type, name) => site.resolver.resolve(fill(name), type),
      watched: (path, write) => this.mark(fill(path), other, write),
      async http(line, body) {
        const reply = await api.send(...(fill(line).split(' ') as [string, string]), body);
        if (reply.status !== 200) throw new Error(`${reply.status} ${reply.body}`);
        return reply.body;
      },
    };
  }
}
