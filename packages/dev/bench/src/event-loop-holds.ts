/**
 * Measures how long the event loop of this thread was blocked, and by what. A timer of 1 ms compares the wall clock
 * with Linux's statistics of this thread: the time it ran, and the time it was ready but waited for a processor. The
 * difference is the time that the program itself caused: it ran, or it waited for the disk, a lock or another of its
 * threads (helpers of the garbage collector, the thread pool).
 */
import { readFileSync } from 'node:fs';
import { percentile } from './measure';

interface Look {
  readonly nowMs: number;
  readonly ran: number;
  readonly queued: number;
}

/** The time between two looks in milliseconds: `own` without, and `wall` with the time in which other processes ran. */
interface Gap {
  readonly atMs: number;
  readonly wall: number;
  readonly own: number;
  readonly slept: number;
}

/**
 * Milliseconds that this thread ran (updated with a delay by Linux), and that it waited for a processor, since its
 * start.
 */
function scheduled(): Omit<Look, 'nowMs'> {
  try {
    const [ran, queued] = readFileSync(`/proc/self/task/${process.pid}/schedstat`, 'latin1').split(' ');
    return { ran: Number(ran) / 1e6, queued: Number(queued) / 1e6 };
  } catch {
    return { ran: performance.now(), queued: 0 }; // Not Linux: all time counts as caused by this process.
  }
}

/** A measurement takes some 50 µs. If it took longer it was interrupted, and its values do not belong together. */
const LOOK_MS_MAX = 0.2;
const LOOKS_MAX = 50;

function look(): Look {
  for (let i = 1; ; i++) {
    const beganMs = performance.now();
    const { ran, queued } = scheduled();
    const nowMs = performance.now();
    if (nowMs - beganMs < LOOK_MS_MAX || i === LOOKS_MAX) return { nowMs, ran, queued };
  }
}

/** Measures from its creation until {@link EventLoopHolds.stop}. */
export class EventLoopHolds {
  private readonly gaps: Gap[] = [];
  private last = look();
  private readonly startedMs = this.last.nowMs;
  private readonly timer = setInterval(() => this.look(), 1);

  /** Returns the percentiles as text. With `HOLDS` in the environment, the five longest holds follow. */
  stop(): string {
    clearInterval(this.timer);
    const of = (kind: 'own' | 'wall'): string => {
      const values = this.gaps.map((gap) => gap[kind]);
      return [50, 99, 99.9, 100].map((percent) => percentile(values, percent).toFixed(1)).join(' / ');
    };
    const summary = `event loop held, p50 / p99 / p99.9 / max ms: ${of('own')} by this process, ${of('wall')} with the time given to others`;
    const longest = process.env.HOLDS ? this.gaps.sort((a, b) => b.own - a.own).slice(0, 5) : [];
    return [summary, ...longest.map(describe)].join('\n');
  }

  private look(): void {
    const { last } = this;
    const next = look();
    const wall = next.nowMs - last.nowMs;
    const own = Math.max(0, wall - (next.queued - last.queued));
    const slept = Math.max(0, own - (next.ran - last.ran));
    this.gaps.push({ atMs: Math.round(last.nowMs - this.startedMs), wall, own, slept });
    this.last = next;
  }
}

const describe = ({ atMs, own, wall, slept }: Gap): string =>
  `  at ${atMs} ms: ${own.toFixed(0)} of ${wall.toFixed(0)} ms, of these ${slept.toFixed(0)} asleep`;
