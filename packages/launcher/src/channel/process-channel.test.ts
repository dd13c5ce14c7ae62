import { ProcessChannel } from './process-channel';

interface Clock {
  now(zone: string): string;
  wait(): Promise<void>;
}

/** Two ends of one pipe; what is sent arrives later, as between processes. */
function pipe(ours: object) {
  const far: ProcessChannel<object> = new ProcessChannel(
    (message) => void setImmediate(() => near.take(message)),
    ours,
  );
  const near: ProcessChannel<Clock> = new ProcessChannel((message) => void setImmediate(() => far.take(message)), {});
  return near;
}

test('calls reach the other process, and their answers and errors come back', async () => {
  const now = jest.fn((zone: string) => `noon in ${zone}`);
  const wait = () => Promise.reject(new Error('no time'));
  const { theirs } = pipe({ now, wait });
  await expect(theirs.now('UTC')).resolves.toBe('noon in UTC');
  await expect(theirs.wait()).rejects.toThrow('no time');
});

test('a call without an answer is made, too', async () => {
  const zone = await new Promise((now) => pipe({ now }).tell('now', 'UTC'));
  expect(zone).toBe('UTC');
});

test('nobody waits for a process that has ended', async () => {
  const near = pipe({ wait: () => new Promise(() => undefined) });
  const waiting = near.theirs.wait();
  near.close();
  await expect(waiting).rejects.toThrow('the other process has ended');
  await expect(near.theirs.now('UTC')).rejects.toThrow('the other process has ended');
});

test('a pipe that is broken fails the call', async () => {
  const broken = new ProcessChannel<Clock>((_, done) => done(new Error('EPIPE')), {});
  await expect(broken.theirs.now('UTC')).rejects.toThrow('EPIPE');
});
