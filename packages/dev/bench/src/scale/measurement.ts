import { messageOf } from '@tribune/platform';
import type { Run, Scenario } from './scenarios';

const HEAD = [
  'scenario',
  'time, s',
  'CPU of the servers, s',
  'largest server, MiB',
  'CPU of the load, s',
  'elections',
  'false failures',
  'lost sessions',
];

const line = (cells: readonly (string | number)[]): string => `| ${cells.join(' | ')} |`;
export const TABLE_HEAD = [HEAD, HEAD.map(() => '---')].map(line).join('\n');

export interface Measurement {
  readonly row: string;
  /** The scenario has ended, and the load has caused no election, false failure or lost session. */
  readonly isCalm: boolean;
  readonly hasEnded: boolean;
}

/** Plays scenarios one after the other. What goes wrong between two of them counts for the second. */
export class Measurements {
  private counted = { term: 0, falseFailures: 0, lostSessions: 0 };

  constructor(private readonly run: Run) {}

  async take({ title, losesLeader, play }: Scenario): Promise<Measurement> {
    const { run } = this;
    const { datacenter, zones } = run;
    const term = this.counted.term || (await datacenter.term());
    const before = { servers: datacenter.cpuSeconds(), load: zones.cpuSeconds(), ms: performance.now() };
    const problem = await play(run).then(() => undefined, messageOf);
    const seconds = ((performance.now() - before.ms) / 1_000).toFixed(2);
    const [servers, load] = [datacenter.cpuSeconds() - before.servers, zones.cpuSeconds() - before.load];
    const counted = await this.count();
    const elections = counted.term - term;
    const falseFailures = counted.falseFailures - this.counted.falseFailures;
    const lostSessions = Math.max(counted.lostSessions - this.counted.lostSessions, 0);
    this.counted = counted;
    const time = problem === undefined ? seconds : `more than ${seconds}: ${problem}`;
    const costs = [servers.toFixed(2), datacenter.memoryMiB().toFixed(0), load.toFixed(2)];
    return {
      row: line([title, time, ...costs, elections, falseFailures, lostSessions]),
      isCalm: problem === undefined && (losesLeader ? 0 : elections) + falseFailures + lostSessions === 0,
      hasEnded: problem === undefined,
    };
  }

  private async count(): Promise<typeof this.counted> {
    const { datacenter, zones, victims } = this.run;
    const falseFailures = datacenter.failures().filter((node) => !victims.has(node)).length;
    return { term: await datacenter.term(), falseFailures, lostSessions: (await zones.progress(0)).lostSessions };
  }
}
