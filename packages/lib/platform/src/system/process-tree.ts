import { readdirSync, readFileSync } from 'node:fs';
import { foregroundClock, sleep } from '../clock/clock';

/** How often it is checked whether the processes have ended. */
const POLL_MS = 50;

interface ProcessFacts {
  readonly pid: number;
  readonly parent: number;
  /** The start time tells a process from a later one with the same id. */
  readonly started: string;
}

/**
 * The descendants of a process, including those that have lost their parent since they were first seen. The child of `lock`
 * shares the process group of the terminal, so a signal to its group would reach too many. Without `/proc` the tree is empty.
 */
export class ProcessTree {
  private members: readonly ProcessFacts[];
  private readonly rootStarted: string | undefined;

  constructor(private readonly root: number | undefined) {
    this.members = runningProcesses().filter(({ pid }) => pid === root);
    this.rootStarted = this.members[0]?.started;
    this.descendants();
  }

  descendants(): readonly number[] {
    const running = runningProcesses();
    const members = running.filter((one) =>
      this.members.some(({ pid, started }) => pid === one.pid && started === one.started),
    );
    // The loop also visits the members that it adds.
    for (const { pid } of members)
      members.push(...running.filter((one) => one.parent === pid && !members.includes(one)));
    this.members = members;
    return members.map(({ pid }) => pid).filter((pid) => pid !== this.root);
  }

  /**
   * Sends SIGTERM to the root, and then to what it leaves behind, because a shell ends without passing the signal on.
   * Whatever still runs after the grace period is killed.
   */
  async end(graceMs: number): Promise<'terminated' | 'killed'> {
    const deadlineMs = foregroundClock.monotonicMs() + graceMs;
    send(this.root, 'SIGTERM');
    if (await until(() => !this.rootRuns(), deadlineMs)) {
      for (const pid of this.descendants()) send(pid, 'SIGTERM');
      if (await until(() => this.descendants().length === 0, deadlineMs)) return 'terminated';
    }
    this.kill();
    return 'killed';
  }

  private rootRuns(): boolean {
    const { root, rootStarted } = this;
    if (root === undefined || rootStarted === undefined) return send(root, 0);
    return factsOf(root)[0]?.started === rootStarted;
  }

  /** All are suspended first, because a script would start its next command when the current one is killed. */
  private kill(): void {
    for (const signal of ['SIGSTOP', 'SIGKILL'] as const) {
      this.descendants();
      for (const { pid } of this.members) send(pid, signal);
    }
    if (this.rootRuns()) send(this.root, 'SIGKILL');
  }
}

/** Returns whether the condition was met in time. */
async function until(isMet: () => boolean, deadlineMs: number): Promise<boolean> {
  while (!isMet()) {
    if (foregroundClock.monotonicMs() >= deadlineMs) return false;
    await sleep(foregroundClock, POLL_MS);
  }
  return true;
}

/** Returns false if the process has ended, or belongs to another user. */
function send(pid: number | undefined, signal: NodeJS.Signals | 0): boolean {
  try {
    return pid !== undefined && process.kill(pid, signal);
  } catch {
    return false;
  }
}

function runningProcesses(): readonly ProcessFacts[] {
  try {
    return readdirSync('/proc').flatMap((name) => (/^\d+$/.test(name) ? factsOf(Number(name)) : []));
  } catch {
    return [];
  }
}

/** The fields are those of proc_pid_stat(5) after the name of the command, which may contain spaces. */
function factsOf(pid: number): readonly ProcessFacts[] {
  try {
    const text = readFileSync(`/proc/${pid}/stat`, 'latin1');
    const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
    return fields[0] === 'Z' ? [] : [{ pid, parent: Number(fields[1]), started: fields[19] ?? '' }];
  } catch {
    return [];
  }
}
