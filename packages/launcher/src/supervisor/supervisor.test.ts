import { Metrics } from '@tribune/platform';
import { RecordingLogger, SimClock } from '@tribune/testkit';
import { exitError } from '../components/child-process';
import type { Component } from '../components/component';
import { Supervisor } from './supervisor';

/** A component with scripted results of `start`: `ok`, or the reason of the failure. */
class ScriptedComponent implements Component {
  starts = 0;
  die: (reason: Error) => void = () => undefined;

  constructor(
    readonly name: string,
    private readonly trace: string[],
    private readonly script: (string | Error)[] = [],
  ) {}

  async start(failed: (reason: Error) => void): Promise<void> {
    const fate = this.script[this.starts++] ?? 'ok';
    this.trace.push(`start ${this.name}`);
    if (fate !== 'ok') throw typeof fate === 'string' ? new Error(fate) : fate;
    this.die = failed;
  }

  async stop(): Promise<void> {
    this.trace.push(`stop ${this.name}`);
  }

  readiness() {
    return { ready: true as const };
  }
}

function fixture() {
  const clock = new SimClock();
  const logger = new RecordingLogger();
  const metrics = new Metrics();
  const trace: string[] = [];
  const supervise = (...components: Component[]): Supervisor => new Supervisor(components, { clock, logger, metrics });
  const pauses = (): unknown[] =>
    logger.records.filter(({ message }) => message.startsWith('component failed')).map(({ fields }) => fields.pauseMs);
  return { clock, logger, metrics, trace, supervise, pauses };
}

test('components start in order and stop in reverse', async () => {
  const { trace, supervise } = fixture();
  const supervisor = supervise(...['a', 'b', 'c'].map((name) => new ScriptedComponent(name, trace)));
  await supervisor.start();
  await supervisor.stop();
  expect(trace).toEqual(['start a', 'start b', 'start c', 'stop c', 'stop b', 'stop a']);
});

test('a component that fails at the first start stops the agent with its name and the reason', async () => {
  const { trace, supervise } = fixture();
  const supervisor = supervise(
    new ScriptedComponent('a', trace),
    new ScriptedComponent('b', trace, ['port taken']),
    new ScriptedComponent('c', trace),
  );
  await expect(supervisor.start()).rejects.toThrow('b: port taken');
  expect(trace).toEqual(['start a', 'start b', 'stop b', 'stop a']);
});

describe('a process that ends during its first start', () => {
  const killed = exitError('a', null, 'SIGKILL');

  function begin(...script) {
    const { supervise, trace, ...others } = fixture();
    const supervisor = supervise(new ScriptedComponent('a', trace, script), new ScriptedComponent('b', trace));
    const outcome = supervisor.start().then(
      () => 'started',
      ({ message }) => message,
    );
    return { ...others, supervisor, outcome, starts: () => trace.filter((step) => step.startsWith('start')) };
  }

  it('is restarted with backoff if it was killed, before later components start', async () => {
    const { clock, outcome, starts, pauses } = begin(killed, killed);
    await clock.elapse(1_000);
    expect(await outcome).toBe('started');
    expect(starts()).toEqual(['start a', 'start a', 'start a', 'start b']);
    expect(pauses()).toEqual([100, 200]);
  });

  it.each([
    ['is killed three times', [killed, killed, killed], 'was killed by SIGKILL'],
    ['exits by itself', [exitError('a', 1, null)], 'exited with code 1'],
    ['reports an error after a restart', [killed, 'port taken'], 'port taken'],
  ])('stops the agent if it %s', async (_, script, reason) => {
    const { clock, outcome, starts } = begin(...script);
    await clock.elapse(1_000);
    expect(await outcome).toContain(reason);
    expect(starts()).toEqual(script.map(() => 'start a'));
  });

  it('is not restarted if the agent stops during the backoff', async () => {
    const { clock, supervisor, starts, pauses } = begin(killed);
    await clock.elapse(50);
    expect(pauses()).toEqual([100]);
    await supervisor.stop();
    await clock.elapse(1_000);
    expect(starts()).toEqual(['start a']);
    expect(clock.pending).toBe(0);
  });
});

test('a component that fails is restarted after 100 ms, the others continue', async () => {
  const { clock, trace, supervise, logger, metrics } = fixture();
  const [a, b] = [new ScriptedComponent('a', trace), new ScriptedComponent('b', trace)];
  await supervise(a, b).start();
  a.die(new Error('out of luck'));
  await clock.elapse(99);
  expect(a.starts).toBe(1);
  await clock.elapse(1);
  expect(trace).toEqual(['start a', 'start b', 'stop a', 'start a']);
  expect(logger.records.at(-2)).toMatchObject({
    level: 'error',
    fields: { component: 'a', reason: 'out of luck', attempt: 1, pauseMs: 100 },
  });
  await expect(metrics.expose()).resolves.toContain('tribune_launcher_restarts_total{component="a"} 1');
});

test('the delay doubles up to ten seconds while starts fail, without a limit of attempts', async () => {
  const { clock, trace, supervise, pauses } = fixture();
  const component = new ScriptedComponent('a', trace, ['ok', ...Array<string>(9).fill('still broken'), 'ok']);
  await supervise(component).start();
  component.die(new Error('first'));
  await clock.elapse(60_000);
  expect(pauses()).toEqual([100, 200, 400, 800, 1600, 3200, 6400, 10_000, 10_000, 10_000]);
  expect(component.starts).toBe(11);
});

test('the delay starts again at its minimum after 30 s without a failure', async () => {
  const { clock, trace, supervise, pauses } = fixture();
  const component = new ScriptedComponent('a', trace);
  await supervise(component).start();
  for (const healthyMs of [0, 1000, 1000, 31_000, 0]) {
    await clock.elapse(healthyMs);
    component.die(new Error('again'));
    await clock.elapse(500);
  }
  expect(pauses()).toEqual([100, 200, 400, 100, 200]);
});

test('a stop during the delay prevents the restart', async () => {
  const { clock, trace, supervise } = fixture();
  const component = new ScriptedComponent('a', trace);
  const supervisor = supervise(component);
  await supervisor.start();
  component.die(new Error('bad moment'));
  await supervisor.stop();
  await clock.elapse(60_000);
  expect(component.starts).toBe(1);
  expect(clock.pending).toBe(0);
});

test('a component that does not stop holds the agent for a few seconds only', async () => {
  const { clock, trace, supervise, logger } = fixture();
  const busy = new ScriptedComponent('busy', trace);
  busy.stop = () => new Promise(() => undefined);
  const supervisor = supervise(new ScriptedComponent('a', trace), busy);
  await supervisor.start();
  const stopped = supervisor.stop();
  await clock.elapse(3_000);
  await stopped;
  expect(trace).toContain('stop a');
  expect(logger.records.find(({ level }) => level === 'warn')).toMatchObject({ fields: { component: 'busy' } });
});
