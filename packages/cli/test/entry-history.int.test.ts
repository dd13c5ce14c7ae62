import { CliAgent } from './cli-agent';

let agent: CliAgent;
beforeAll(async () => void (agent = await CliAgent.start()));
afterAll(() => agent.stop());

const WEB = ['-kind=service-defaults', '-name=web'];
async function put(protocol: string, message: string): Promise<void> {
  const body = JSON.stringify({ Kind: 'service-defaults', Name: 'web', Protocol: protocol });
  const { status } = await fetch(`http://${agent.address}/v1/config?message=${message}`, { method: 'PUT', body });
  expect(status).toBe(200);
}

test('the history of a config entry, a difference, and a way back', async () => {
  await put('http', 'first');
  await put('grpc', 'faster');
  const { stdout: history } = await agent.run('config', 'history', ...WEB);
  const [head, newest, oldest] = history.split('\n');
  expect(head).toMatch(/^Revision +Time +Action +Author +Message$/);
  expect(newest).toMatch(/^\d+ .* changed +here +faster$/);
  const { stdout: difference } = await agent.run('config', 'diff', ...WEB);
  expect(difference).toContain('-    "Protocol": "http"');
  expect(difference).toContain('+    "Protocol": "grpc"');
  expect(difference).not.toContain('ModifyIndex');
  const revision = oldest!.split(' ')[0]!;
  const restored = await agent.run('config', 'restore', ...WEB, revision);
  expect(restored).toEqual({ code: 0, stdout: 'Config entry restored: service-defaults/web\n', stderr: '' });
  expect((await agent.run('config', 'read', ...WEB)).stdout).toContain('"Protocol": "http"');
  expect((await agent.run('config', 'history', '-limit=1', ...WEB)).stdout).toContain(
    `restored to revision ${revision}`,
  );
});

test.each([
  [['history', '-kind=mesh'], 'Must specify the -name parameter'],
  [['history', '-kind=mesh', '-name=mesh'], 'The history has no change of mesh/mesh'],
  [['restore', ...WEB], 'Missing REV or TIME argument'],
  [['restore', ...WEB, '1'], 'did not exist at revision 1'],
])('config %j is refused', async (line, reason) => {
  const { code, stderr } = await agent.run('config', ...line);
  expect([code, stderr]).toEqual([1, expect.stringContaining(reason)]);
});
