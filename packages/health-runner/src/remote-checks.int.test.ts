import { once } from 'node:events';
import { createServer } from 'node:net';
import { RunnerFixture, service } from './testing/runner-fixture';

test("no kind of another machine's check connects to loopback", async () => {
  let connections = 0;
  const target = createServer((socket) => (connections++, socket.destroy())).listen(0, '127.0.0.1');
  await once(target, 'listening');
  const { port } = target.address();
  const agent = await new RunnerFixture().start();
  const kinds = ['127.0.0.1', 'localhost', ''].flatMap((host) => [
    { http: `http://${host}:${port}/` },
    ...['tcp', 'udp', 'grpc', 'h2ping'].map((kind) => ({ [kind]: `${host}:${port}` })),
  ]);
  const checks = kinds.map((kind) => ({ ...kind, interval: '10s' }));
  const definition = service({ name: 'web', checks, connect: { sidecar_service: { port } } });
  try {
    await agent.runner.registerService({ ...definition, isGuarded: true }, { replaceExistingChecks: false });
    await agent.clock.elapse(10_000);
    const outputs = async () =>
      (await agent.runner.checks()).filter(({ type }) => type !== 'alias').map(({ output }) => output);
    while ((await outputs()).includes('')) await new Promise(setImmediate);
    expect(await outputs()).toEqual(Array(kinds.length + 1).fill(expect.stringContaining('is closed to checks')));
    expect(connections).toBe(0);
  } finally {
    await agent.stop();
    target.close();
  }
});
