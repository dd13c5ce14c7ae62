import { eventually } from '@tribune/testkit';
import { z } from 'zod';
import { SERVERS, firstOf, useServer } from './servers';

describe.each(SERVERS)('keys of %s', (name, chosen) => {
  const server = useServer(chosen);

  test('values are bytes, text or JSON', async () => {
    const { kv } = server.tribune;
    await kv.set('types/text', 'ä');
    await kv.set('types/bytes', Uint8Array.of(0, 255));
    await kv.set('types/json', { port: 80 });
    const [bytes, json, text] = await kv.list('types/');
    expect(text!.text).toBe('ä');
    expect(bytes!.bytes).toEqual(Uint8Array.of(0, 255));
    expect(json!.json()).toEqual({ port: 80 });
    expect(() => text!.json()).toThrow('The value of types/text is not JSON');
  });

  test('a schema gives a value its type', async () => {
    const { kv } = server.tribune;
    await kv.set('typed', { port: '80' });
    const entry = (await kv.get('typed'))!;
    expect(await entry.parse(z.object({ port: z.coerce.number() }))).toEqual({ port: 80 });
    await expect(entry.parse(z.object({ port: z.number() }))).rejects.toThrow('Invalid value of typed\nport: ');
  });

  test('flags keep all 64 bits', async () => {
    const { kv } = server.tribune;
    const flags = 18446744073709551615n;
    await kv.set('flags', '"Flags":12345678901234567890', { flags });
    expect(await kv.get('flags')).toMatchObject({ flags, text: '"Flags":12345678901234567890' });
    await kv.transaction([{ verb: 'set', key: 'flags', value: '', flags: flags - 1n }]);
    expect((await kv.get('flags'))!.flags).toBe(flags - 1n);
  });

  test('keys can have any characters but segments that a URL resolves', async () => {
    const { kv } = server.tribune;
    const key = 'odd/a b?c#dç&e+f';
    await kv.set(key, 'x');
    expect(await kv.keys('odd/')).toEqual([key]);
    expect(await kv.delete(key)).toBe(true);
    expect(await kv.get(key)).toBeUndefined();
    await expect(kv.set('a/../b', 'x')).rejects.toMatchObject({ code: 'INVALID' });
  });

  if (name !== 'Consul')
    test.each([
      ['/a', false, false],
      ['a//b', false, true],
      ['a/./b', false, true],
      ['a/../b', false, false],
      [' a', false, false],
      ['a ', false, false],
      ['a%20b', false, false],
      ['a/%2e%2e/b', false, false],
      ['a\tb', false, true],
      ['a/', true, true],
      ['a..b', true, true],
      ['a%41', true, true],
      ['50% of %20', true, true],
    ])('the key %j can be set: %s, and in a transaction: %s', async (key, isSet, isTransacted) => {
      const { kv } = server.tribune;
      const writes = [kv.set(key, 'x'), kv.transaction([{ verb: 'set', key, value: 'x' }])];
      const outcomes = await Promise.allSettled(writes);
      expect(outcomes.map(({ status }) => status === 'fulfilled')).toEqual([isSet, isTransacted]);
    });

  test('a transaction has up to 128 operations', async () => {
    const sets = (length: number) =>
      Array.from({ length }, (_, at) => ({ verb: 'set', key: `most/${at}`, value: '' }) as const);
    expect(await server.tribune.kv.transaction(sets(128))).toHaveLength(128);
    await expect(server.tribune.kv.transaction(sets(129))).rejects.toMatchObject({ code: 'REFUSED' });
  });

  test('no update is lost when many change the same key', async () => {
    const { kv } = server.tribune;
    await kv.set('counter', 0, { flags: 7n });
    const add = (): Promise<void> => kv.update('counter', (entry) => entry!.json<number>() + 1);
    await Promise.all(Array.from({ length: 10 }, add));
    expect(await kv.get('counter')).toMatchObject({ text: '10', flags: 7n });
  });

  test('a condition that does not hold is no error', async () => {
    const { kv } = server.tribune;
    expect(await kv.set('once', 'first', { cas: 0 })).toBe(true);
    expect(await kv.set('once', 'second', { cas: 0 })).toBe(false);
    expect(await kv.delete('once', { cas: 1 })).toBe(false);
  });

  test('a transaction changes everything or nothing, and says why', async () => {
    const { kv } = server.tribune;
    const set = { verb: 'set', key: 'txn/a', value: 'x' } as const;
    const [entry] = await kv.transaction([set]);
    expect(entry).toMatchObject({ key: 'txn/a', modifyIndex: (await kv.get('txn/a'))!.modifyIndex });
    const failing = kv.transaction([
      { ...set, key: 'txn/b' },
      { verb: 'check-not-exists', key: 'txn/a' },
    ]);
    await expect(failing).rejects.toMatchObject({ code: 'CONFLICT', message: /operation 1: .*txn\/a.* exists/ });
    expect(await kv.keys('txn/')).toEqual(['txn/a']);
  });

  test('a watch gives complete lists, and ends with its signal', async () => {
    const { kv } = server.tribune;
    const ending = new AbortController();
    const lists: string[][] = [];
    const watching = (async () => {
      for await (const entries of kv.watch('watched/', { signal: ending.signal }))
        lists.push(entries.map((one) => one.text));
    })();
    await eventually(() => lists.length > 0);
    await kv.set('watched/a', '1');
    await firstOf(kv.watch('watched/'), (entries) => entries.length === 1);
    await kv.set('watched/b', '2');
    await eventually(() => lists.at(-1)?.length === 2);
    ending.abort();
    await watching;
    expect(lists.at(-1)).toEqual(['1', '2']);
    expect(lists[0]).toEqual([]);
  });
});
