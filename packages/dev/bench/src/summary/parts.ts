/** The benchmarks behind the README's table, and the rows that each gives it. */
import { compareMix, README_RUN, type Run } from '../mixes/comparison';
import type { Figures } from '../mixes/contender';
import { drawMix, README_SEED } from '../mixes/mix';
import { compareFleets, FAILOVER_ROW, FLEET_SIZES, type FleetSizes } from '../production/fleet';
import { compareFloods, FLOOD_SIZES, type FloodSizes } from '../production/floods';
import type { Program, Tool } from '../production/programs';
import { compareRates, RATE_SIZES, RATES, type RateSizes } from '../production/rates';
import { failuresOf, type Results } from '../production/tables';
import type { Row } from './chart';

export interface Sizes {
  readonly mix: Run;
  readonly flood: FloodSizes;
  readonly rate: RateSizes;
  readonly fleet: FleetSizes;
}

export const FULL_SIZES: Sizes = { mix: README_RUN, flood: FLOOD_SIZES, rate: RATE_SIZES, fleet: FLEET_SIZES };

export const SMOKE_SIZES: Sizes = {
  mix: { scale: 0.1, age: 100, warmUpSeconds: 0, seconds: 5 },
  flood: { seconds: 1, 'warm-up': 1, rest: 1 },
  rate: { seconds: 1, 'warm-up': 1 },
  fleet: { agents: 2, rest: 1, seconds: 1, 'warm-up': 1, changes: 1 },
};

export interface Measurement {
  readonly rows: readonly Row[];
  /** Each program has one. */
  readonly results: readonly Pick<Results, 'incidents'>[];
}

interface Part {
  readonly tool?: Tool;
  readonly measure: (programs: readonly Program[], sizes: Sizes) => Promise<Measurement>;
}

const cost = (label: string, unit: string, values: readonly number[]): Row => ({
  label,
  unit,
  better: 'lower',
  values,
});

function valuesOf(all: readonly Figures[], name: string): number[] {
  if (!all.every((figures) => figures.has(name))) throw new Error(`The benchmark has no figure "${name}".`);
  return all.map((figures) => figures.get(name)!);
}

async function mix(programs: readonly Program[], sizes: Sizes): Promise<Measurement> {
  const commands = programs.map(({ command }) => command);
  const contenders = await compareMix(commands, drawMix(README_SEED), sizes.mix);
  const [aged, fresh] = [contenders.map((one) => one.figures), contenders.map((one) => one.figuresWhenNew)];
  const medians = 'medians, geometric mean, ms';
  const rows = [
    cost('a generated mix of requests: median latency', 'ms', valuesOf(aged, medians)),
    cost('its 99th percentile', 'ms', valuesOf(aged, 'p99, geometric mean, ms')),
    cost('its median latency in a new cluster', 'ms', valuesOf(fresh, medians)),
    cost('memory of a server under that mix', 'MiB', valuesOf(aged, 'memory of a server, MiB')),
    cost('memory of a client agent under that mix', 'MiB', valuesOf(aged, 'memory of a client agent, MiB')),
  ];
  return { rows, results: contenders.map(({ failures }) => ({ incidents: failuresOf('the mix', failures.length) })) };
}

async function flood(programs: readonly Program[], sizes: Sizes): Promise<Measurement> {
  const results = await compareFloods(programs, ['lists'], sizes.flood);
  const values = results.map(({ outcomes }) => outcomes.get('lists')!.p99Ms);
  return {
    rows: [cost('99th percentile of a client while another floods the leader with lists', 'ms', values)],
    results,
  };
}

async function rate(programs: readonly Program[], sizes: Sizes): Promise<Measurement> {
  const results = await compareRates(programs, ['health'], sizes.rate);
  const values = results.map(({ figures }) => figures.get(RATES.health.row)!);
  return {
    rows: [{ label: '64 clients repeat one health query', unit: 'per second', better: 'higher', values }],
    results,
  };
}

async function failover(programs: readonly Program[], sizes: Sizes): Promise<Measurement> {
  const results = await compareFleets(programs, ['failover'], sizes.fleet);
  const values = results.map(({ figures }) => figures.get(FAILOVER_ROW)!);
  const label = `the leader is killed, until the next change reaches ${sizes.fleet.agents} agents`;
  return { rows: [cost(label, 'ms', values)], results };
}

export const PARTS = {
  mix: { measure: mix },
  flood: { measure: flood, tool: 'wrk' },
  rate: { measure: rate, tool: 'wrk' },
  failover: { measure: failover },
} satisfies Record<string, Part>;

export type PartName = keyof typeof PARTS;
