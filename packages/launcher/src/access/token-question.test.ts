import { Agent } from 'node:http';
import { Duplex } from 'node:stream';
import { askForToken } from './token-question';

/** A server that accepts connections and says nothing. */
class SilentServer extends Agent {
  override createConnection(): Duplex {
    return new Duplex({ read: () => undefined, write: (_chunk, _encoding, done) => done() });
  }
}

test('a server that does not answer is not waited for longer than some seconds', async () => {
  jest.useFakeTimers({ doNotFake: ['nextTick', 'queueMicrotask', 'setImmediate'] });
  const outcome = askForToken(new SilentServer(), 'dc1', 'secret').catch((error: Error) => error.message);
  await new Promise((resolve) => setImmediate(resolve));
  jest.advanceTimersByTime(10_000);
  jest.useRealTimers();
  expect(await outcome).toMatch(/did not end in time/);
});
