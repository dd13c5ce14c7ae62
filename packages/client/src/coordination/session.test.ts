import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { httpTransport } from '../http/http-transport';
import { Session } from './session';

const TTL_MS = 400;

/** A server whose answers to renewals come from `renew`. */
function startWith(renew: (signal: AbortSignal) => Promise<Response>, paths: string[] = []): Promise<Session> {
  const fetch = async (url: string, { signal }: RequestInit): Promise<Response> => {
    const path = new URL(url).pathname;
    paths.push(path);
    return path.includes('renew') ? renew(signal!) : new Response('{"ID":"s"}');
  };
  const transport = httpTransport({ address: '127.0.0.1:1', fetch });
  return Session.create(transport, { name: 'test', behavior: 'release', ttlMs: TTL_MS });
}

async function silence(signal: AbortSignal): Promise<never> {
  await once(signal, 'abort');
  throw signal.reason;
}

test('without answers, a session counts as lost before its TTL can have passed', async () => {
  const limits = jest.spyOn(globalThis, 'setTimeout');
  const clock = jest.spyOn(performance, 'now').mockReturnValue(0);
  const wasLost: boolean[] = [];
  try {
    const session: Session = await startWith(async (signal) => {
      if (wasLost.push(session.lost.aborted) > 1) return silence(signal);
      // The servers count the TTL from the time 0, and the next renewal is sent when half of it is left.
      clock.mockReturnValue(TTL_MS / 2);
      limits.mockClear();
      return new Response('[]');
    });
    await once(session.lost, 'abort');
    expect(wasLost).toEqual([false, false]);
    expect(Math.min(...limits.mock.calls.map(([, ms]) => ms!))).toBeLessThan(TTL_MS / 2);
  } finally {
    for (const spy of [clock, limits]) spy.mockRestore();
  }
});

test('a session that the servers do not know is lost at once', async () => {
  const session = await startWith(async () => new Response('unknown', { status: 404 }));
  await once(session.lost, 'abort');
  expect(session.lost.reason).toMatchObject({ code: 'CONFLICT', message: 'The session s has ended' });
});

test('a session that was ended is not lost', async () => {
  const paths: string[] = [];
  const session = await startWith(silence, paths);
  await session.end();
  await sleep(TTL_MS);
  expect(session.lost.aborted).toBe(false);
  expect(paths).toEqual(['/v1/session/create', '/v1/session/destroy/s']);
});
