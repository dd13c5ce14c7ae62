import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { Injectable, Module } from '@nestjs/common';
import { eventually } from '@tribune/testkit';
import { LeaderCron, LeaderInterval, LeaderOnly, type OnElected, TribuneModule } from '../src';
import { Applications } from './applications';

const applications = new Applications();
const children: ChildProcess[] = [];
beforeAll(() => applications.startAgent({ session_ttl_min: '1s' }));
afterAll(async () => {
  for (const child of children) child.kill('SIGKILL');
  await applications.closeAll();
  await applications.agent.stop();
});

interface Message {
  readonly elected?: number;
  readonly written?: number;
}

/** A process with the provider in `report-writer.ts`. */
class Writer {
  readonly messages: Message[] = [];
  readonly process = fork(join(__dirname, 'report-writer.ts'), {
    execArgv: ['--conditions', '@tribune/source', '--require', join(__dirname, 'typescript.cjs')],
    env: { ...process.env, TRIBUNE_HTTP_ADDR: applications.agent.address },
  });

  constructor() {
    children.push(this.process);
    this.process.on('message', (message: Message) => this.messages.push(message));
  }

  get fencingToken(): number | undefined {
    return this.messages[0]?.elected;
  }

  hasWritten(): Promise<unknown> {
    return eventually('work of the leader', async () => this.messages.some(({ written }) => written !== undefined));
  }

  async end(signal: NodeJS.Signals): Promise<void> {
    this.process.kill(signal);
    await once(this.process, 'exit');
  }
}

it('jobs move to another process when the leader is killed, and at once when it ends', async () => {
  const first = new Writer();
  await first.hasWritten();
  const second = new Writer();
  await first.end('SIGKILL');
  await second.hasWritten();
  expect(second.fencingToken).toBeGreaterThan(first.fencingToken!);
  const third = new Writer();
  await second.end('SIGTERM');
  await third.hasWritten();
  expect(third.fencingToken).toBeGreaterThan(second.fencingToken!);
});

it('a run that fails does not end the others; the work ends before the application does', async () => {
  const runs: string[] = [];
  @Injectable()
  @LeaderOnly()
  class Jobs implements OnElected {
    async onElected(signal: AbortSignal): Promise<void> {
      await new Promise((resolve) => signal.addEventListener('abort', resolve));
      runs.push('ended');
    }
    @LeaderInterval(200)
    failing(): void {
      runs.push('failing');
      throw new Error('intended');
    }
    @LeaderCron('* * * * * *')
    eachSecond(): void {
      runs.push('each second');
    }
  }
  const register = { name: 'reports', drainMs: 0 };
  @Module({
    imports: [TribuneModule.forRoot({ client: { address: applications.agent.address }, register })],
    providers: [Jobs],
  })
  class App {}
  const application = await applications.start(App);
  const count = (name: string): number => runs.filter((run) => run === name).length;
  await eventually('runs', async () => count('failing') > 1 && count('each second') > 1);
  await application.close();
  expect(runs.at(-1)).toBe('ended');
  expect(await applications.tribune.kv.get('service/reports/leader')).toBeDefined();
});
