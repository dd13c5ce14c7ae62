import { fork, type ChildProcess } from 'node:child_process';
import { join } from 'node:path';
import { treeCpuSeconds } from '../agents/agent';
import { membersOf, SERVERS, ZONES, type Plan } from './plan';

export type Order =
  | { readonly kind: 'start' | 'watch' }
  | { readonly kind: 'deploy'; readonly wave: number; readonly waves: number }
  | { readonly kind: 'report'; readonly change: number };

export interface Progress {
  /** The members that are ready and have seen the change. */
  readonly done: number;
  readonly lostSessions: number;
  /** The number of proxies at each server. */
  readonly servers: readonly number[];
}

/** grpc-js names the server by its IP address in the TLS handshake, for which Node would print a warning. */
const ZONE_OPTIONS = ['--no-deprecation', '--max-old-space-size=4096', '--max-semi-space-size=32'];

/** The processes that run the members, one for each zone. */
export class Zones {
  private readonly processes: readonly ChildProcess[];
  private readonly failed = new Set<number>();

  constructor(private readonly plan: Plan) {
    const main = join(__dirname, 'zone-main.js');
    // Each zone is a process group, so that a signal reaches its real agents, too.
    this.processes = Array.from({ length: ZONES }, (_, zone) =>
      fork(main, [JSON.stringify(plan), String(zone)], { detached: true, execArgv: ZONE_OPTIONS }),
    );
  }

  /** The number of members in the zones that have not failed. */
  get members(): number {
    return [...this.failed].reduce((left, zone) => left - membersOf(this.plan, zone).length, this.plan.members);
  }

  order(order: Order): void {
    for (const zone of this.running) zone.send(order);
  }

  async progress(change: number): Promise<Progress> {
    const reports = this.running.map(nextReport);
    this.order({ kind: 'report', change });
    const all = await Promise.all(reports);
    const sum = (of: (one: Progress) => number): number => all.reduce((total, one) => total + of(one), 0);
    return {
      done: sum(({ done }) => done),
      lostSessions: sum(({ lostSessions }) => lostSessions),
      servers: SERVERS.map((_, place) => sum(({ servers }) => servers[place]!)),
    };
  }

  /** Freezes the zone. Its connections stay open and silent, as after a power failure. */
  fail(zone: number): void {
    this.failed.add(zone);
    process.kill(-this.processes[zone]!.pid!, 'SIGSTOP');
  }

  cpuSeconds(): number {
    return this.processes.reduce((sum, { pid }) => sum + treeCpuSeconds(pid!), 0);
  }

  kill(): void {
    for (const { pid, exitCode, signalCode } of this.processes)
      if (exitCode === null && signalCode === null) process.kill(-pid!, 'SIGKILL');
  }

  private get running(): readonly ChildProcess[] {
    return this.processes.filter((_, zone) => !this.failed.has(zone));
  }
}

function nextReport(zone: ChildProcess): Promise<Progress> {
  return new Promise((resolve, reject) => {
    const ended = (): void => reject(new Error('the process of a zone has ended'));
    if (!zone.connected) return ended();
    zone.once('exit', ended).once('message', (report: Progress) => {
      zone.off('exit', ended);
      resolve(report);
    });
  });
}
