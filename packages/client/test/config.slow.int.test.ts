import { Tribune, type StandardSchema } from '../src';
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

describe.each(SERVERS)('configuration from %s with ACLs', (_, chosen) => {
  const root = '11111111-2222-3333-4444-555555555555';
  const acl = { enabled: true, default_policy: 'deny', tokens: { initial_management: root, default: root } };
  const server = useServer({ ...chosen, configuration: { acl } });
  const put = async (path: string, body: object) =>
    (await fetch(`${server.address}/v1/acl/${path}`, { method: 'PUT', body: JSON.stringify(body) })).json();

  test('a prefix that the token may not read is an error, and never an empty list', async () => {
    const { kv } = new Tribune({ ...server.options, token: root });
    await kv.set('web/limit', 1);
    await kv.set('common/limit', 2);
    const rules = (...prefixes: string[]) => ({
      Name: 'reader',
      Rules: prefixes.map((prefix) => `key_prefix "${prefix}" { policy = "read" }`).join('\n'),
    });
    const { ID } = await put('policy', rules('common/', 'web/'));
    const { SecretID: token } = await put('token', { Policies: [{ ID }] });
    const [warned, ending] = [Promise.withResolvers(), new AbortController()];
    const onWarning = ({ message }: Error) => message.includes('key_prefix') && warned.resolve(message);
    const tribune = new Tribune({ ...server.options, token, onWarning });
    const options = { schema, prefixes: ['common/', 'web/'], signal: ending.signal };
    const config = await tribune.config(options);
    await put(`policy/${ID}`, rules('common/'));
    await kv.set('web/limit', 3);
    expect([await warned.promise, config.current.limit]).toEqual([expect.stringContaining('key_prefix "web/"'), 1]);
    await expect(tribune.config(options)).rejects.toMatchObject({ code: 'FORBIDDEN' });
    ending.abort();
  });
});
