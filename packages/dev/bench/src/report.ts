import type { Turn } from './load/proposers';
import { median } from './measure';

/** The median of each field over all runs. */
export function medianTurn(turns: readonly Turn[]): Turn {
  const of = (field: keyof Turn): number => median(turns.map((turn) => turn[field]));
  return {
    writes: of('writes'),
    perSecond: of('perSecond'),
    p50Ms: of('p50Ms'),
    p99Ms: of('p99Ms'),
    cpuUs: of('cpuUs'),
    leaderCpuUs: of('leaderCpuUs'),
    generatorCpuUs: of('generatorCpuUs'),
  };
}

export interface Row {
  readonly setting: string;
  readonly target: string;
  readonly turn: Turn;
  /** Throughput relative to the reference; undefined for the reference. */
  readonly ratio?: number;
}

const HEAD = [
  'setting',
  'target',
  'writes/s',
  'ratio',
  'p50 ms',
  'p99 ms',
  'CPU µs per write',
  'of it leader',
  'generator',
];

/** A Markdown table for docs/reference/figures.md. */
export function table(rows: readonly Row[]): string {
  const cells = rows.map(({ setting, target, turn, ratio }) => [
    setting,
    target,
    turn.perSecond.toFixed(0),
    ratio === undefined ? '' : ratio.toFixed(2),
    turn.p50Ms.toFixed(2),
    turn.p99Ms.toFixed(2),
    turn.cpuUs.toFixed(0),
    turn.leaderCpuUs.toFixed(0),
    turn.generatorCpuUs.toFixed(0),
  ]);
  return [HEAD, HEAD.map(() => '---'), ...cells].map((row) => `| ${row.join(' | ')} |`).join('\n');
}
