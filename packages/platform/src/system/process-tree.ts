import { readdirSync, readFileSync } from 'node:fs';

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

  constructor(private readonly root: number | undefined) {
    this.members = runningProcesses().filter(({ pid }) => pid === root);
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

  terminate(): void {
    for (const pid of this.descendants()) send(pid, 'SIGTERM');
  }

  /** Ends the root, too. All are suspended first, because a script would start its next command when the current one is killed. */
  kill(): void {
    this.descendants();
    for (const { pid } of this.members) send(pid, 'SIGSTOP');
    this.descendants();
    for (const { pid } of this.members) send(pid, 'SIGKILL');
  }
}

function send(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    // The process has just ended, or belongs to another user.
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
