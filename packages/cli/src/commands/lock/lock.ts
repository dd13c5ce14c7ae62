import type { HttpClient } from '@tribune/agent-client/http-client';
import type { DistributedLock, LockOptions } from '@tribune/agent-client/locks/base-lock';
import { LockStore } from '@tribune/agent-client/locks/lock-store';
import { KILL_GRACE_MS, MONITOR_RETRIES } from '@tribune/agent-client/locks/lock-timing';
import { Mutex } from '@tribune/agent-client/locks/mutex';
import { Semaphore } from '@tribune/agent-client/locks/semaphore';
import { foregroundClock } from '@tribune/platform';
import { ProcessTree } from '@tribune/platform/system';
import { Child, type ChildEnd } from '../../child/child';
import { duration, int, text, toggle } from '../../flags/flag';
import { tenancyFlags } from '../../flags/http-flags';
import type { Terminal } from '../../terminal/terminal';
import { command } from '../command';
import { CommandError, withContext } from '../../errors/command-error';
import { CommandGuard } from './command-guard';

/** Exit code with `-child-exit-code` when the child failed. */
const CHILD_FAILED = 2;

export const lock = command({
  usage: 'lock [options] prefix child...',
  about: `  Acquires a lock or semaphore at a given path, and invokes a child process when
  successful. The child process can assume the lock is held while it executes.
  If the lock is lost or communication is disrupted the child process will be
  sent a SIGTERM signal and given time to gracefully exit. After the grace
  period expires the process will be hard terminated. The same happens if this
  process is killed.

  When -n=1, only a single lock holder or leader exists providing mutual
  exclusion. Setting a higher value switches to a semaphore allowing multiple
  holders to coordinate.

  The prefix provided must have write privileges. The token also needs
  session:write for the agent's node.`,
  api: 'server',
  flags: {
    'child-exit-code': toggle(
      "Exit 2 if the child process exited with an error if this is true, otherwise this doesn't propagate an error from the child. The default value is false.",
    ),
    'monitor-retry': int(
      'Number of times to retry if the agent returns a 500 error while monitoring the lock. This allows riding out brief periods of unavailability without causing leader elections, but increases the amount of time required to detect a lost lock in some cases. The default value is 3, with a 1s wait between retries. Set this value to 0 to disable retries.',
      MONITOR_RETRIES,
    ),
    n: int(
      'Optional limit on the number of concurrent lock holders. The underlying implementation switches from a lock to a semaphore when the value is greater than 1. The default value is 1.',
      1,
    ),
    name: text(
      'Optional name to associate with the lock session. If not provided, one is generated based on the provided child command.',
    ),
    'pass-stdin': toggle('Pass stdin to the child process.'),
    shell: toggle('Use a shell to run the command (can set a custom shell via the SHELL environment variable).', true),
    timeout: duration(
      'Maximum amount of time to wait to acquire the lock, specified as a duration like "1s" or "3h". The default value is 0.',
    ),
    try: duration('DEPRECATED. Use -timeout instead.'),
    verbose: toggle('Enable verbose (debugging) output.'),
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    const timeoutNs = flags.timeout ?? flags.try ?? 0;
    if (flags.n <= 0) throw new CommandError('Lock holder limit must be positive');
    if (timeoutNs < 0) throw new CommandError('Timeout must be positive');
    if (flags['monitor-retry'] < 0) throw new CommandError("Number for 'monitor-retry' must be >= 0");
    if (args.length < 2) throw new CommandError('Key prefix and child command must be specified');
    const prefix = args[0]!.replace(/^\//, '').replace(/\/+$/, '');
    const words = args.slice(1);
    const options: LockOptions = {
      name: flags.name || `Consul lock for '${words.join(' ')}' at '${prefix}'`,
      prefix,
      timeoutMs: timeoutNs === 0 ? undefined : timeoutNs / 1e6,
      monitorRetries: flags['monitor-retry'],
    };
    // This only shows that the agent answers. A namespace's token cannot have the permission to read it.
    await withContext('Error querying Consul agent', () => client().tell('GET /v1/agent/self', {}, { accepts: [403] }));
    const log = (line: string): void => (flags.verbose ? terminal.print(line) : undefined);
    const distributedLock = createLock(client(), options, flags.n);
    const env = { ...terminal.env, CONSUL_LOCK_HELD: 'true' };
    const start = (): Child =>
      new Child(words, { shell: flags.shell, env, input: flags['pass-stdin'] ? 'inherit' : undefined });
    const end = await runWithLock({ distributedLock, start, terminal, log });
    return flags['child-exit-code'] && end !== 'succeeded' ? CHILD_FAILED : 0;
  },
});

function createLock(client: HttpClient, options: LockOptions, limit: number): DistributedLock {
  const store = new LockStore(client, foregroundClock);
  return limit === 1 ? new Mutex(client, store, options) : new Semaphore(client, store, options, limit);
}

interface Work {
  readonly distributedLock: DistributedLock;
  readonly start: () => Child;
  readonly terminal: Terminal;
  readonly log: (line: string) => void;
}

/** Acquire, run the child, release, clean up. */
async function runWithLock(work: Work): Promise<'succeeded' | 'failed'> {
  const { distributedLock, terminal, log } = work;
  const interrupted = terminal.interrupted();
  // The child must not go on without the lock.
  terminal.outliveReaders();
  log(distributedLock.setup);
  log('Attempting lock acquisition');
  const isHeld = await withContext('Lock acquisition failed', () => distributedLock.acquire(interrupted));
  if (!isHeld) throw new CommandError('Shutdown triggered or timeout during lock acquisition');
  const end = interrupted.aborted ? 'succeeded' : await runGuarded(work, interrupted);
  await withContext('Lock release failed', () => distributedLock.release());
  const left = await withContext('Lock cleanup failed', () => distributedLock.cleanUp());
  log(left === 'removed' ? 'Cleanup succeeded' : 'Cleanup aborted, lock in use');
  return end;
}

function runGuarded(work: Work, interrupted: AbortSignal): Promise<'succeeded' | 'failed'> {
  const guard = new CommandGuard(({ message }) =>
    work.terminal.printError(`The command would outlive a kill of this process: ${message}`),
  );
  return runChild(work, guard, interrupted).finally(() => guard.dismiss());
}

async function runChild(work: Work, guard: CommandGuard, interrupted: AbortSignal): Promise<'succeeded' | 'failed'> {
  const { distributedLock, start, terminal, log } = work;
  log('Starting handler');
  const child = start();
  guard.add(child.pid);
  const done = new AbortController();
  const first = await Promise.race([
    child.ended,
    distributedLock.untilLost(done.signal).then(() => 'lost' as const),
    new Promise<'interrupted'>((resolve) => interrupted.addEventListener('abort', () => resolve('interrupted'))),
  ]);
  done.abort();
  if (first === 'lost' || first === 'interrupted') {
    log(first === 'lost' ? 'Lock lost, killing child' : 'Shutdown triggered, killing child');
    await killChild(child, guard, log);
    // As in Consul, the exit code of a child that was killed here is ignored.
    return 'succeeded';
  }
  report(first, terminal);
  log('Child terminated, releasing lock');
  return first.kind === 'succeeded' ? 'succeeded' : 'failed';
}

function report(end: ChildEnd, terminal: Terminal): void {
  if (end.kind === 'notStarted') terminal.printError(`Error starting handler: ${end.failure}`);
  else if (end.kind === 'failed') terminal.printError(`Error running handler: ${end.failure}`);
}

async function killChild(child: Child, guard: CommandGuard, log: (line: string) => void): Promise<void> {
  const tree = new ProcessTree(child.pid);
  // Once the child has ended, the guard could not find them.
  guard.add(...tree.descendants());
  log(`Terminating child pid ${child.pid}`);
  if ((await tree.end(KILL_GRACE_MS)) === 'terminated') log('Child terminated');
  else {
    log(`Child did not exit after grace period of ${KILL_GRACE_MS / 1000}s`);
    log(`Killing child pid ${child.pid}`);
  }
  await child.ended;
}
