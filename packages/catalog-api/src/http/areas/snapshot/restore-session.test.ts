import type { ProposeResult } from '@tribune/protocol';
import { encodeDeltas, type RestoreCommand } from '@tribune/state-store';
import { LocalState, SimClock } from '@tribune/testkit';
import { RestoreSession } from './restore-session';

const NO_ROWS = encodeDeltas([]);
const LOST: ProposeResult = { kind: 'unknown', reason: 'connection lost' };

/** Simulated outcome of one attempt. */
type Attempt = 'answered' | 'response lost' | 'command lost' | 'aborted' | 'denied';

class Restore {
  readonly clock = new SimClock();
  readonly state = new LocalState(this.clock);
  readonly session: RestoreSession;
  sent = 0;

  constructor(private readonly attempts: Attempt[]) {
    this.session = new RestoreSession('r1', (bytes) => this.propose(bytes), this.state.view, this.clock);
  }

  async run(): Promise<number> {
    const done = (async (): Promise<number> => {
      await this.session.begin();
      await this.session.add(NO_ROWS);
      await this.session.flush();
      return this.session.commit();
    })();
    done.catch(() => undefined);
    await this.clock.elapse(120_000);
    this.state.stop();
    return done;
  }

  get isReplaced(): boolean {
    return this.state.view.tables.indexes.floor > 0;
  }

  private async propose(bytes: Uint8Array): Promise<ProposeResult> {
    this.sent++;
    const attempt = this.attempts.shift() ?? 'answered';
    if (attempt === 'command lost') return LOST;
    if (attempt === 'denied') return { kind: 'refused', reason: 'ACL not found', retryable: false, denied: true };
    if (attempt === 'aborted') {
      const command: RestoreCommand = { type: 'restore-abort', id: 'r1' };
      this.state.apply(command);
      return LOST;
    }
    const result = await this.state.propose(bytes);
    return attempt === 'answered' ? result : LOST;
  }
}

test.each<[string, Attempt[]]>([
  ['no failures', []],
  [
    'the response to each step is lost once',
    ['response lost', 'answered', 'response lost', 'answered', 'response lost'],
  ],
  ['the response to the commit is lost three times', ['answered', 'answered', ...lost('response lost', 3)]],
  ['the token is not in the new state', ['answered', 'answered', 'response lost', 'denied']],
  ['the commit is lost', ['answered', 'answered', 'command lost']],
  ['the commit is lost, then the response to its retry', ['answered', 'answered', 'command lost', 'response lost']],
])('the state is replaced once, and its revision is returned: %s', async (_, attempts) => {
  const restore = new Restore(attempts);
  const revision = await restore.run();
  expect(restore.isReplaced).toBe(true);
  expect(revision).toBe(restore.state.view.tables.indexes.floor);
});

test('fails if the restore was aborted in the meantime', async () => {
  const restore = new Restore(['answered', 'answered', 'aborted']);
  await expect(restore.run()).rejects.toThrow(/the restore was aborted or replaced by another one/);
  expect(restore.isReplaced).toBe(false);
});

test('a token that became invalid earlier is an error', async () => {
  for (const attempts of [['denied'], ['answered', 'answered', 'command lost', 'denied']] as Attempt[][]) {
    const restore = new Restore(attempts);
    await expect(restore.run()).rejects.toThrow(/ACL not found/);
    expect(restore.isReplaced).toBe(false);
  }
});

test('after the time limit the error says that it may have been applied', async () => {
  const restore = new Restore(['answered', 'answered', ...lost('response lost', 1_000)]);
  await expect(restore.run()).rejects.toThrow(/it may have been applied/);
  expect(restore.sent).toBeLessThan(400);
});

function lost(attempt: Attempt, times: number): Attempt[] {
  return Array.from({ length: times }, () => attempt);
}
