import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '@tribune/testkit';
import { type Lock, Tribune, TribuneError } from '../src';
import { CONSUL_BINARY, SERVERS, useServer } from './servers';

describe.each(SERVERS)('locks of %s', (_, chosen) => {
  const server = useServer(chosen);

  test('only one has a lock, and tokens grow from holder to holder', async () => {
    const { tribune } = server;
    let holders = 0;
    const tokens: number[] = [];
    const work = async (): Promise<void> => {
      const lock = await tribune.lock('jobs/one');
      expect(++holders).toBe(1);
      tokens.push(lock.fencingToken);
      await tribune.kv.get('jobs/one');
      holders--;
      await lock.release();
    };
    await Promise.all([work(), work(), work()]);
    expect(tokens).toEqual([...tokens].sort((a, b) => a - b));
    expect(new Set(tokens).size).toBe(3);
  });

  test('flags and values are those of the Go client', async () => {
    const { tribune } = server;
    const lock = await tribune.lock('go/lock', { value: 'me' });
    expect(await tribune.kv.get('go/lock')).toMatchObject({ flags: 0x2ddccbc058a50c18n, text: 'me' });
    await lock.release();
    expect(await tribune.kv.get('go/lock')).toMatchObject({ session: undefined });
    const place = await tribune.semaphore('go/slots', { limit: 2 });
    const entries = await tribune.kv.list('go/slots/');
    const session = entries[1]!.session!;
    expect(entries[0]).toMatchObject({ key: 'go/slots/.lock', flags: 0xe0f69a2baa414de0n });
    expect(entries[0]!.json()).toEqual({ Limit: 2, Holders: { [session]: true } });
    expect(entries[1]!.key).toBe(`go/slots/${session}`);
    await place.release();
  });

  // `consul lock` uses Go's `api.Lock` with this key, and `api.Semaphore`.
  const goTest = CONSUL_BINARY ? test : test.skip;
  goTest.each([
    ['a lock', 'go/jobs', 1, () => server.tribune.lock('go/jobs/.lock')],
    ['the last place of a semaphore', 'go/places', 2, () => server.tribune.semaphore('go/places', { limit: 2 })],
  ])('%s is not held by a program in Go at the same time', async (_name, prefix, limit, acquire) => {
    const [own, ...others] = await Promise.all(Array.from({ length: limit }, acquire));
    const options = [`-http-addr=${server.address}`, `-n=${limit}`];
    const program = spawn(CONSUL_BINARY!, ['lock', ...options, prefix, 'echo started; sleep 1; echo ended']);
    const exit = once(program, 'exit');
    const events: string[] = [];
    program.stdout.on('data', (data: Buffer) => events.push(data.toString().trim()));
    await sleep(1_000);
    events.push('released');
    await own!.release();
    await eventually(() => events.includes('started'));
    const next = await acquire();
    events.push('acquired');
    await Promise.all([exit, next.release(), ...others.map((other) => other.release())]);
    expect(events).toEqual(['released', 'started', 'ended', 'acquired']);
  });

  test.each([1, Infinity])('a TTL of %d ms is refused at once', async (ttlMs) => {
    const patient = new Tribune({ ...server.options, timeoutMs: 3_600_000 });
    await expect(patient.lock('jobs/brief', { ttlMs })).rejects.toThrow(/TTL/i);
  });

  test('a key with another purpose is left alone', async () => {
    const { tribune } = server;
    await tribune.kv.set('settings', 'x');
    await expect(tribune.lock('settings')).rejects.toMatchObject({ code: 'CONFLICT' });
    expect((await tribune.kv.get('settings'))!.text).toBe('x');
  });

  test('a holder keeps its lock in a restore, and is told when a deletion has taken it', async () => {
    const { tribune, address } = server;
    const backup = await (await fetch(`${address}/v1/snapshot`)).arrayBuffer();
    const lock = await tribune.lock('jobs/restored');
    expect((await fetch(`${address}/v1/snapshot`, { method: 'PUT', body: backup })).status).toBe(200);
    expect([(await tribune.kv.get('jobs/restored'))?.modifyIndex, lock.lost.aborted]).toEqual([
      lock.fencingToken,
      false,
    ]);
    const lost = once(lock.lost, 'abort');
    await tribune.kv.delete('jobs/restored');
    await lost;
    expect(lock.lost.reason).toMatchObject({ code: 'CONFLICT' });
    await lock.release();
  });

  test.each([
    ['lock', (tribune) => tribune.lock('jobs/unanswered')],
    ['place', (tribune) => tribune.semaphore('jobs/unanswered-places', { limit: 1 })],
  ])('a candidate recognizes its own %s after a lost response', async (_kind, acquire) => {
    let granted: number | undefined;
    const tribune = server.clientWith(({ kv }) => {
      const { transact } = kv;
      kv.transact = async (operations) => {
        const outcome = await transact(operations);
        if (granted) return outcome;
        granted = outcome.results.at(-1)!.modifyIndex;
        throw new TribuneError('INTERRUPTED', 'no response');
      };
    });
    const lock = await acquire(tribune);
    expect(lock.fencingToken).toBe(granted);
    await lock.release();
  });

  test('waiting for a lock ends with the signal', async () => {
    const { tribune } = server;
    const lock = await tribune.lock('jobs/busy');
    const reason = new Error('enough');
    const waiting = new AbortController();
    const second = tribune.lock('jobs/busy', { signal: waiting.signal });
    setTimeout(() => waiting.abort(reason), 50);
    await expect(second).rejects.toBe(reason);
    await lock.release();
  });

  test('a semaphore has as many places as it says', async () => {
    const { tribune } = server;
    const places = await Promise.all([1, 2].map(() => tribune.semaphore('jobs/places', { limit: 2 })));
    let third: Lock | undefined;
    const waiting = tribune.semaphore('jobs/places', { limit: 2 }).then((place) => (third = place));
    await expect(tribune.semaphore('jobs/places', { limit: 3 })).rejects.toMatchObject({ code: 'CONFLICT' });
    expect(third).toBeUndefined();
    await places[0]!.release();
    await waiting;
    expect(third!.fencingToken).toBeGreaterThan(places[1]!.fencingToken);
    await Promise.all([places[1]!.release(), third!.release()]);
  });

  test('a process leads until it is stopped, then another does', async () => {
    const { tribune } = server;
    const events: string[] = [];
    const candidate = (name: string) =>
      tribune.elect('jobs/leader', {
        onElected: async (signal) => {
          events.push(`${name} leads`);
          await once(signal, 'abort');
          events.push(`${name} ends`);
        },
      });
    const [a, b] = [candidate('a'), candidate('b')];
    await eventually(() => events.length > 0);
    const [first, second] = a.isLeader ? [a, b] : [b, a];
    await first.stop();
    await eventually(() => second.isLeader);
    await second.stop();
    const [winner] = events[0]!;
    const other = winner === 'a' ? 'b' : 'a';
    expect(events).toEqual([`${winner} leads`, `${winner} ends`, `${other} leads`, `${other} ends`]);
  });
});
