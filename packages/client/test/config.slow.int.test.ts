import type { StandardSchema } from '../src';
import { SERVERS, useServer } from './servers';

interface Settings {
  readonly limit: number;
  readonly db: { readonly host: string };
}

/** What a library would do for `{ limit: coerced number, db: { host: string } }`. */
const schema: StandardSchema<Settings> = {
  '~standard': {
    version: 1,
    validate: (value) => {
      const { limit, db } = value as { limit: string; db: Settings['db'] };
      const isValid = /^\d+$/.test(limit);
      return isValid
        ? { value: { limit: Number(limit), db } }
        : { issues: [{ message: 'not a number', path: ['limit'] }] };
    },
  },
};

describe.each(SERVERS)('configuration from %s', (_, chosen) => {
  const server = useServer(chosen);

  test('later prefixes win, and only valid changes arrive', async () => {
    const { tribune } = server;
    const { kv } = tribune;
    await kv.set('common/limit', 1);
    await kv.set('common/db', { host: 'a', port: 5432 });
    await kv.set('web/db/host', 'b');
    const ending = new AbortController();
    const config = await tribune.config({ schema, prefixes: ['common/', 'web/'], signal: ending.signal });
    expect(config.current).toEqual({ limit: 1, db: { host: 'b', port: 5432 } });
    const changes = config.changes();
    const next = changes.next();
    await kv.set('web/limit', 'many');
    await kv.set('web/limit', 2);
    expect((await next).value).toMatchObject({ limit: 2 });
    expect(config.current.limit).toBe(2);
    ending.abort();
    expect((await changes.next()).done).toBe(true);
  });

  test('it must be valid at the start', async () => {
    await server.tribune.kv.set('bad/limit', 'x');
    const loading = server.tribune.config({ schema, prefixes: ['bad/'] });
    await expect(loading).rejects.toThrow('Invalid configuration in bad/\nlimit: not a number');
  });
});
