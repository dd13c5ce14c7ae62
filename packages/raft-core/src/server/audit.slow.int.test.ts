import { silentLogger, type Logger } from '@tribune/platform';
import { encodeCommand, type Tables } from '@tribune/state-store';
import { eventually } from '@tribune/testkit';
import { FakePool } from '../testing/fake-membership';
import { ORIGIN, setKey, TestServer, write } from '../testing/test-server';

/** Collects the logged errors. */
function listener(errors: [string, unknown][]): Logger {
  const logger: Logger = {
    ...silentLogger,
    error: (message: string, fields?: unknown) => void errors.push([message, fields]),
    child: () => logger,
  };
  return logger;
}

describe('the state audit of three servers', () => {
  it('detects a server whose table differs, and names it, the index and the table', async () => {
    const pool = new FakePool();
    const names = ['one', 'two', 'three'];
    const errors = names.map((): [string, unknown][] => []);
    const servers = await Promise.all(
      names.map((name, i) =>
        TestServer.create(name, pool, {
          bootstrapExpect: 3,
          auditMs: 250,
          logger: listener(errors[i]!),
        }),
      ),
    );
    await Promise.all(servers.map((server) => server.start()));
    await eventually(() => servers.some((server) => server.isLeader));
    for (let i = 0; i < 50; i++) await write(servers[0]!.state, setKey(`k${i}`, 'v'));
    const rounds = (server: TestServer): number => server.running.view.revision;
    const before = rounds(servers[0]!);
    await eventually(() => servers.every((server) => rounds(server) >= before + 5));
    const said = (i: number, part: string) => errors[i]!.filter(([message]) => message.includes(part));
    expect([0, 1, 2].flatMap((i) => said(i, 'state divergence detected'))).toEqual([]);
    const tables = servers[1]!.running.view.tables as Tables;
    tables.kv.put({ ...tables.kv.get('k7')!, value: Buffer.from('rotten') });
    await eventually(() => said(1, 'is quarantined').length > 0);
    expect(said(1, 'is quarantined')[0]![1]).toMatchObject({ table: 'kv', index: expect.any(Number) as number });
    for (const other of [0, 2]) {
      // In each round, as long as the states differ.
      const alarms = () => said(other, 'another server differs');
      await eventually(() => alarms().length > 0);
      for (const [, fields] of alarms()) expect(fields).toMatchObject({ table: 'kv', server: servers[1]!.id });
    }
    await Promise.all(servers.map((server) => server.remove()));
  });

  it.each(['a follower', 'the leader'])('quarantines %s if its state differs, and the others continue', async (who) => {
    const pool = new FakePool();
    const fatal: [number, Error][] = [];
    const servers = await Promise.all(
      ['one', 'two', 'three'].map((name, i) =>
        TestServer.create(name, pool, {
          bootstrapExpect: 3,
          auditMs: 250,
          onFatal: (error) => void fatal.push([i, error]),
        }),
      ),
    );
    await Promise.all(servers.map((server) => server.start()));
    await eventually(() => servers.some((server) => server.isLeader));
    await write(servers[0]!.state, setKey('key', 'right'));
    const odd = servers.findIndex((server) => server.isLeader === (who === 'the leader'));
    await eventually(() => servers[odd]!.running.view.tables.kv.get('key') !== undefined);
    const tables = servers[odd]!.running.view.tables as Tables;
    tables.kv.put({ ...tables.kv.get('key')!, value: Buffer.from('wrong') });
    await eventually(() => fatal.length > 0);
    expect(fatal.map(([i, error]) => [i, error.message])).toEqual([
      [odd, expect.stringMatching(/^the state of this server differed from the majority in table kv at index \d+/)],
    ]);
    await servers[odd]!.stop();
    await expect(servers[odd]!.start()).rejects.toMatchObject({ code: 'STATE_QUARANTINED' });
    const rest = servers.filter((_, i) => i !== odd);
    await eventually(() => rest.some((server) => server.isLeader));
    await write(rest[0]!.state, setKey('after', '1'));
    expect(fatal).toHaveLength(1);
    await Promise.all(servers.map((server) => server.remove()));
  });

  it('stops a server at a command of a newer version, and names the command', async () => {
    const failures: Error[] = [];
    const settings = { bootstrap: true, rpcHoldMs: 1_000, onFatal: (error: Error) => void failures.push(error) };
    const server = await (await TestServer.create('one', new FakePool(), settings)).start();
    await eventually(() => server.isLeader);
    // As if a newer leader had written it to the log: commands of the same process are not checked.
    const result = await server.state.propose(encodeCommand({ type: 'from-the-future' } as never), '', ORIGIN);
    expect(result.kind).toBe('unknown');
    expect(failures.map(({ message }) => message)).toEqual([
      expect.stringMatching(/^unknown command from-the-future \(written by a newer version\): log entry \d+ cannot be/),
    ]);
    expect((await server.state.propose(encodeCommand(setKey('a', '1')), '', ORIGIN)).kind).not.toBe('applied');
    // It does not skip it after a restart either.
    await server.stop();
    await server.start();
    await eventually(() => failures.length === 2);
    await server.remove();
  });
});
