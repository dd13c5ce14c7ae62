import { foregroundClock } from '@tribune/platform';
import { eventually } from '@tribune/testkit';
import { run } from '../src/run';
import { FakeTerminal } from './fake-terminal';
import { CliAgent, type Outcome } from './cli-agent';

/** A job ends when no agent has written for this long. The tests skip that time once they have seen the results. */
const WAIT = '-wait=1h';
const WAIT_MS = 3_600_000;

type Job = ReturnType<CliAgent['begin']>;

describe('an agent that takes part', () => {
  let agent: CliAgent;
  beforeAll(async () => void (agent = await CliAgent.start('disable_remote_exec = false\n')));
  afterAll(() => agent.stop());

  const prints = ({ terminal }: Job, text: string) => eventually(() => terminal.stdout.includes(text));

  async function skipWait(jobs: readonly Job[]): Promise<readonly Outcome[]> {
    const entries: { Key: string; ModifyIndex: number }[] = JSON.parse(await agent.get('/v1/kv/_rexec?recurse'));
    const { monotonicMs } = foregroundClock;
    const later = jest.spyOn(foregroundClock, 'monotonicMs').mockImplementation(() => monotonicMs() + WAIT_MS);
    // A write wakes each job's blocking query. With `cas`, it leaves nothing behind a job that has ended already.
    for (const { Key, ModifyIndex } of entries.filter(({ Key }) => Key.endsWith('/job')))
      await agent.put(`/v1/kv/${Key}?cas=${ModifyIndex}`);
    const codes = await Promise.all(jobs.map(({ ended }) => ended)).finally(() => later.mockRestore());
    return jobs.map(({ terminal: { stdout, stderr } }, at) => ({ code: codes[at]!, stdout, stderr }));
  }

  async function outcomeOf(job: Job): Promise<Outcome> {
    await prints(job, 'finished with exit code');
    return (await skipWait([job]))[0]!;
  }

  test('runs the command; its output and exit code come back, and nothing stays behind', async () => {
    expect(await outcomeOf(agent.begin('exec', WAIT, 'echo one; echo two'))).toEqual({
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
    const { code, stdout } = await outcomeOf(agent.begin('exec', WAIT, '-verbose', 'exit 3'));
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
    expect((await outcomeOf({ terminal, ended: run(['exec', WAIT, '-'], terminal) })).code).toBe(0);
    expect(terminal.stdout).toContain('    here: from 2\n');
  });

  test('filters choose the agents', async () => {
    await agent.put('/v1/agent/service/register', '{"Name":"web","Tags":["v1"]}');
    // The agent gets the events in this order, so it has judged the first two when it runs the others.
    const chosen = { '-node=^er': 0, '-service=web -tag=v2': 0, '-node=^he': 1, '-service=web -tag=v1': 1 };
    const jobs: Job[] = [];
    for (const [filters, count] of Object.entries(chosen)) {
      jobs.push(agent.begin('exec', WAIT, '-verbose', ...filters.split(' '), 'true'));
      await prints(jobs.at(-1)!, count === 0 ? 'Fired remote execution event' : 'finished with exit code');
    }
    expect((await skipWait(jobs)).map(({ code, stdout }) => [code, stdout.trimEnd().split('\n').at(-2)])).toEqual(
      Object.values(chosen).map((count) => [0, `${count} / ${count} node(s) completed / acknowledged`]),
    );
  });
});

describe('an agent with the default configuration', () => {
  let agent: CliAgent;
  beforeAll(async () => void (agent = await CliAgent.start()));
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
