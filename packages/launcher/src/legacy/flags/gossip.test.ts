import { translated } from '../../testing/test-programs';

const read = async (...argv: string[]) =>
  (await translated('gossip', '--name=node-1', ...argv)).config.pieces.options.gossip;

test('the command line sets the options', async () => {
  const flags = ['--wan-port=8302', '--tags=role=consul,expr=a=b', '--retry-join=a,b:1', '--encrypt=key'];
  expect(await read(...flags)).toMatchObject({
    name: 'node-1',
    tags: { role: 'consul', expr: 'a=b' },
    lan: { port: 8301, profile: 'lan', retryJoin: ['a', 'b:1'], retryIntervalMs: 30_000 },
    wan: { port: 8302, profile: 'wan' },
    encryptKey: 'key',
  });
  expect(await read()).not.toHaveProperty('wan');
});
