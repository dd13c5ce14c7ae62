import { run } from '../src/run';
import { FakeTerminal } from './fake-terminal';
import { TestAgent } from './test-agent';

/** Longer than an agent in this process takes to answer on a busy machine. */
const WAIT = '-wait=3s';

describe('an agent that takes part', () => {
  let agent: TestAgent;
  beforeAll(async () => void (agent = await TestAgent.start('disable_remote_exec = false\n')));
  afterAll(() => agent.stop());

  test('runs the command; its output and exit code come back, and nothing stays behind', async () => {
    expect(await agent.run('exec', WAIT, 'echo one; echo two')).toEqual({
      code: 0,
      stdout:
        '    here: one\n    here: two\n    here:\n' +
        '==> here: finished with exit code 0\n1 / 1 node(s) completed / acknowledged\n',
      stderr: '',
    });
    expect(JSON.parse(await agent.get('/v1/session/list'))).toEqual([]);
    expect(await agent.get('/v1/kv/_rexec?keys')).toBe('');
  });

  test('a failed command ends it with 2', async () => {
    const { code, stdout } = await agent.run('exec', WAIT, '-verbose', 'exit 3');
    expect(code).toBe(2);
    expect(stdout).toMatch(
      /^Created remote execution session: .*\nUploaded remote execution spec\nFired remote execution event: .*\n==> here: acknowledged\n==> here: finished with exit code 3\n1 \/ 1 node\(s\) completed \/ acknowledged\nCompleted in \d+\.\d\d seconds\n$/,
    );
  });

  test('a script comes from standard input', async () => {
    const terminal = new FakeTerminal({
      stdin: '#!/bin/sh\necho from $((1 + 1))\n',
      env: { CONSUL_HTTP_ADDR: agent.address },
    });
    expect(await run(['exec', WAIT, '-'], terminal)).toBe(0);
    expect(terminal.stdout).toContain('    here: from 2\n');
  });

  test('filters choose the agents', async () => {
    await agent.put('/v1/agent/service/register', '{"Name":"web","Tags":["v1"]}');
    const chosen = { '-node=^he': 1, '-node=^er': 0, '-service=web -tag=v1': 1, '-service=web -tag=v2': 0 };
    // Each command waits for further agents, so they run together.
    await Promise.all(
      Object.entries(chosen).map(async ([filters, count]) => {
        const { code, stdout } = await agent.run('exec', WAIT, ...filters.split(' '), 'true');
        const last = `${count} / ${count} node(s) completed / acknowledged`;
        expect([filters, code, stdout.trimEnd().split('\n').at(-1)]).toEqual([filters, 0, last]);
      }),
    );
  });
});

describe('an agent with the default configuration', () => {
  let agent: TestAgent;
  beforeAll(async () => void (agent = await TestAgent.start()));
  afterAll(() => agent.stop());

  test('runs nothing', async () => {
    expect(await agent.run('exec', '-wait=1s', 'echo no')).toEqual({
      code: 0,
      stdout: '0 / 0 node(s) completed / acknowledged\n',
      stderr: '',
    });
  });

  test.each([
    [[], /^Must specify a command to execute\n\nUsage: /],
    [['-tag=x', 'true'], /^Cannot provide tag filter without service filter\.\n$/],
    [['-node=[', 'true'], /^Failed to compile node filter regexp: error parsing regexp: missing closing \]: `\[`\n$/],
    [['-shell=false', '-'], /^Cannot configure -shell=false when reading from stdin\n$/],
    [['-http-addr=127.0.0.1:1', 'true'], /^Error querying Consul agent: Get .*connection refused\n$/],
  ])('%j is refused', async (argv, said) => {
    const { code, stderr } = await agent.run('exec', ...argv);
    expect(code).toBe(1);
    expect(stderr).toMatch(said);
  });
});
