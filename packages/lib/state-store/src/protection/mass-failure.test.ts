import * as fc from 'fast-check';
import { ANY_CASE, healthy, type HealthCheck } from '@tribune/model';
import { encodeCommand } from '../encoding/command-codec';
import { encodeDeltas } from '../encoding/delta-codec';
import { stampCommand } from '../encoding/stamp';
import { serviceHealth } from '../queries/health';
import type { Command } from '../commands/command';
import { StateMachine } from '../state-machine';
import type { ReadTables } from '../tables/tables';
import { command, threshold } from '../testing/arbitrary-commands';
import { aCheck, aNode, aService } from '../testing/builders';
import { Harness } from '../testing/harness';
import { healthIn } from './group-health';
import { incidentOf, INCIDENT_MS, protectedServices } from './incident';
import { judgedBy, thresholdFor } from './thresholds';

const author = { accessor: '', description: '', node: '', address: '' };

/** Instances 0, 1, … of `web`, each on a node of its own, with one check. */
class Service extends Harness {
  timeMs = 1_766_500_000_000;

  override apply(command: Command) {
    const entry = stampCommand(encodeCommand(command), { timeMs: this.timeMs, author, message: '' });
    this.last = this.machine.apply(this.revision + 1, entry);
    return this.last.outcome;
  }

  protect(threshold: unknown, name = 'web'): void {
    const value = JSON.stringify({ Kind: 'service-defaults', Name: name, ProtectionThreshold: threshold });
    this.apply({ type: 'entry-set', kind: 'service-defaults', name, value });
  }

  /** All servers know that names have no letter case. */
  ignoreCase(): void {
    this.apply({ type: 'entry-set', ...ANY_CASE, value: '{}' });
  }

  add(...numbers: number[]): void {
    for (const i of numbers) this.register(`n${i}`, { service: { id: `web${i}`, service: 'web' } });
    this.become('passing', ...numbers);
  }

  become(status: string, ...numbers: number[]): void {
    for (const i of numbers) this.register(`n${i}`, { checks: [this.check(i, status)] });
  }

  /** In one command. */
  becomeTogether(status: string, ...numbers: number[]): void {
    const checks = numbers.map((i) => aCheck({ node: `n${i}`, ...this.check(i, status) }));
    this.txn(...checks.map((check) => ({ kind: 'check', verb: 'set', check, index: 0 }) as const));
  }

  get answered(): readonly number[] {
    const { value } = serviceHealth(this.tables, 'web', { passingOnly: true });
    expect(healthy(serviceHealth(this.tables, 'web').value, true)).toEqual(value);
    return value.map(({ service }) => Number(service.id.slice(3)));
  }

  get isProtected(): boolean {
    return protectedServices(this.tables).includes('web');
  }

  private check = (i: number, status: string): Partial<HealthCheck> => ({
    ...{ checkId: `alive${i}`, serviceId: `web${i}`, serviceName: 'web', status },
  });
}

const ALL = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9];

function tenInstances(threshold: unknown = 0.5): Service {
  const web = new Service();
  web.protect(threshold);
  web.add(...ALL);
  return web;
}

/** One after the other, with more time between them than failures of one cause have. */
function failSlowly(web: Service, ...numbers: number[]): void {
  for (const i of numbers) {
    web.timeMs += INCIDENT_MS;
    web.become('critical', i);
  }
}

test('without a threshold, answers lose every unhealthy instance, and nothing is stored', () => {
  const web = tenInstances(0);
  web.become('critical', ...ALL);
  expect([web.answered, web.isProtected]).toEqual([[], false]);
  expect(web.tables.entries.ofKinds('protection/')).toEqual([]);
});

test('all fail at once: answers stay as they were', () => {
  const web = tenInstances();
  web.becomeTogether('critical', ...ALL);
  expect([web.answered, web.isProtected]).toEqual([ALL, true]);
});

test('their checks find it out one after the other: answers lose some, and have them again', () => {
  const web = tenInstances();
  web.become('critical', 0, 1, 2, 3, 4);
  expect([web.answered, web.isProtected]).toEqual([[5, 6, 7, 8, 9], false]);
  web.timeMs += INCIDENT_MS / 2;
  web.become('critical', 5);
  expect([web.answered, web.isProtected]).toEqual([ALL, true]);
  web.become('critical', 6, 7, 8, 9);
  expect(web.answered).toEqual(ALL);
});

test('they fail slowly, one by one: answers keep the last ones before the threshold', () => {
  const web = tenInstances();
  failSlowly(web, 0, 1, 2, 3, 4);
  expect([web.answered, web.isProtected]).toEqual([[5, 6, 7, 8, 9], false]);
  failSlowly(web, 5, 6, 7, 8, 9);
  expect([web.answered, web.isProtected]).toEqual([[5, 6, 7, 8, 9], true]);
});

test('an instance that was unhealthy before a mass failure does not come back with it', () => {
  const web = tenInstances();
  web.become('critical', 3);
  web.timeMs += INCIDENT_MS;
  web.become('critical', ...ALL);
  expect(web.answered).toEqual(ALL.filter((i) => i !== 3));
});

test('with enough healthy instances answers have only those, and protection can begin again', () => {
  const web = tenInstances();
  web.become('critical', ...ALL);
  web.timeMs += 10 * INCIDENT_MS;
  web.become('passing', 0, 1, 2, 3);
  expect([web.answered, web.isProtected]).toEqual([ALL, true]);
  web.become('passing', 4);
  expect([web.answered, web.isProtected]).toEqual([[0, 1, 2, 3, 4], false]);
  web.become('critical', 4);
  expect([web.answered, web.isProtected]).toEqual([[0, 1, 2, 3, 4], true]);
  web.become('passing', ...ALL);
  expect([web.answered, web.isProtected]).toEqual([ALL, false]);
  expect(web.tables.entries.ofKinds('protection/')).toEqual([]);
});

test('warnings count as healthy, and protected instances with warnings stay in strict answers', () => {
  const web = tenInstances();
  web.become('warning', ...ALL);
  expect([web.answered, web.isProtected]).toEqual([[], false]);
  web.become('passing', ...ALL);
  web.become('critical', ...ALL);
  web.become('warning', 1, 2);
  expect(web.answered).toEqual(ALL);
});

test('instances in maintenance or drained do not count, and are never answered', () => {
  const web = tenInstances();
  for (const i of [0, 1, 2]) web.apply({ type: 'override', node: `n${i}`, serviceId: `web${i}`, maintenance: true });
  for (const i of [3, 4, 5]) web.apply({ type: 'override', node: `n${i}`, drain: true });
  expect([web.answered, web.isProtected]).toEqual([[6, 7, 8, 9], false]);
  web.become('critical', 6, 7);
  expect([web.answered, web.isProtected]).toEqual([[8, 9], false]);
  web.become('critical', 8);
  expect([web.answered, web.isProtected]).toEqual([[6, 7, 8, 9], true]);
  web.apply({ type: 'override', node: 'n9', serviceId: 'web9', maintenance: true });
  expect(web.answered).toEqual([6, 7, 8]);
  web.apply({ type: 'override', node: 'n9', serviceId: 'web9', maintenance: null });
  web.become('critical', 9);
  expect(web.answered).toEqual([6, 7, 8, 9]);
});

test('instances that start are not a failure, and are answered when they are healthy', () => {
  const web = tenInstances();
  for (const i of [10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21])
    web.register(`n${i}`, {
      service: { id: `web${i}`, service: 'web' },
      checks: [{ checkId: 'c', serviceId: `web${i}`, status: 'critical' }],
    });
  expect([web.answered, web.isProtected]).toEqual([ALL, false]);
  web.become('critical', 0);
  expect([web.answered, web.isProtected]).toEqual([ALL, true]);
});

test('a removed instance is gone, and starts anew when it is registered again', () => {
  const web = tenInstances();
  web.become('critical', ...ALL);
  web.deregister('n3', { serviceId: 'web3' });
  expect(web.answered).toEqual(ALL.filter((i) => i !== 3));
  web.register('n3', {
    service: { id: 'web3', service: 'web' },
    checks: [{ checkId: 'alive3', serviceId: 'web3', status: 'critical' }],
  });
  expect(web.answered).toEqual(ALL.filter((i) => i !== 3));
  for (const i of ALL) web.deregister(`n${i}`);
  expect(web.tables.entries.ofKinds('protection/')).toEqual([]);
});

test('an agent that registers its instance again does not end the protection', () => {
  const web = tenInstances();
  web.become('critical', ...ALL);
  const { modifyIndex } = web.tables.services.get('n1', 'web1')!;
  web.register('n1', { service: { id: 'web1', service: 'web' } });
  expect(web.tables.services.get('n1', 'web1')).toMatchObject({ isProtected: true, modifyIndex });
  web.register('n1', { service: { id: 'web1', service: 'web', isProtected: false, port: 81 } });
  expect(web.answered).toEqual(ALL);
});

test('an entry in another letter case protects, too, as soon as all servers know it', () => {
  const web = new Service();
  web.protect(0.5, 'Web');
  web.add(...ALL);
  web.become('critical', ...ALL);
  expect(web.answered).toEqual([]);
  web.become('passing', ...ALL);
  web.ignoreCase();
  web.become('critical', ...ALL);
  expect(web.answered).toEqual(ALL);
  web.protect(0.4, 'WEB');
  expect([web.answered, protectedServices(web.tables)]).toEqual([ALL, ['web']]);
  web.protect(0, 'web');
  expect([web.answered, protectedServices(web.tables)]).toEqual([[], []]);
});

test('a protected service stays so when letter case ends to count', () => {
  const web = new Service();
  web.protect(0.5, 'Web');
  for (const i of ALL) web.register(`n${i}`, { service: { id: `web${i}`, service: 'Web' } });
  web.become('passing', ...ALL);
  web.become('critical', ...ALL);
  expect([web.answered, protectedServices(web.tables)]).toEqual([ALL, ['Web']]);
  web.ignoreCase();
  expect([web.answered, protectedServices(web.tables)]).toEqual([ALL, ['web']]);
  web.become('passing', ...ALL);
  expect([web.answered, protectedServices(web.tables)]).toEqual([ALL, []]);
});

test('an instance that gets another name is not protected there', () => {
  const web = tenInstances();
  web.become('critical', ...ALL);
  web.register('n1', { service: { id: 'web1', service: 'other' } });
  expect(web.tables.services.get('n1', 'web1')?.isProtected).toBeUndefined();
  expect(web.answered).toEqual(ALL.filter((i) => i !== 1));
});

test('a failed node protects what runs on it', () => {
  const web = new Service();
  web.protect(0.5);
  for (const i of ALL) web.register('host', { service: { id: `web${i}`, service: 'web' } });
  web.register('host', { checks: [{ checkId: 'serfHealth', status: 'critical' }] });
  expect(web.answered).toEqual(ALL);
});

describe('the threshold changes meanwhile', () => {
  test('lower: protection ends if enough are healthy by it', () => {
    const web = tenInstances(0.8);
    web.become('critical', 0, 1, 2);
    expect([web.answered, web.isProtected]).toEqual([ALL, true]);
    web.protect(0.5);
    expect([web.answered, web.isProtected]).toEqual([[3, 4, 5, 6, 7, 8, 9], false]);
  });

  test('higher: protection begins for a failure that has just happened', () => {
    const web = tenInstances(0.5);
    web.become('critical', 0, 1, 2);
    web.protect(0.8);
    expect([web.answered, web.isProtected]).toEqual([ALL, true]);
  });

  test.each([
    ['set to 0', (web: Service) => web.protect(0)],
    ['set to nonsense', (web: Service) => web.protect('half')],
    ['removed', (web: Service) => void web.apply({ type: 'entry-delete', kind: 'service-defaults', name: 'web' })],
  ])('%s: nothing is left of the protection', (_, end) => {
    const web = tenInstances();
    web.become('critical', ...ALL);
    end(web);
    expect([web.answered, web.isProtected]).toEqual([[], false]);
    expect(web.tables.entries.ofKinds('protection/')).toEqual([]);
    expect([...web.tables.services.rows()].some(({ isProtected }) => isProtected)).toBe(false);
  });
});

test('proxies are judged by themselves, with the threshold of the service that they lead to', () => {
  const web = new Service();
  web.protect(0.5);
  const proxy = { kind: 'connect-proxy', service: 'web-proxy', proxy: { DestinationServiceName: 'web' } };
  const become = (status: string): void => {
    for (const i of ALL)
      web.register(`n${i}`, {
        service: { id: `p${i}`, ...proxy },
        checks: [{ checkId: 'c', serviceId: `p${i}`, status }],
      });
  };
  become('passing');
  become('critical');
  expect(serviceHealth(web.tables, 'web', { connect: true, passingOnly: true }).value).toHaveLength(10);
  expect(serviceHealth(web.tables, 'web-proxy', { passingOnly: true }).value).toHaveLength(10);
});

test('blocking queries are woken when the threshold changes the answer', () => {
  const web = tenInstances(0.5);
  web.become('critical', ...ALL);
  const before = serviceHealth(web.tables, 'web', { passingOnly: true });
  let woken = 0;
  web.machine.view.park(before.watch, () => woken++);
  web.protect(0);
  expect(woken).toBe(1);
  expect(serviceHealth(web.tables, 'web', { passingOnly: true }).index).toBeGreaterThan(before.index);
});

test('a command that fails changes nothing', () => {
  const web = tenInstances();
  const checks = [
    { checkId: 'alive0', serviceId: 'web0', status: 'critical' },
    { checkId: 'c', serviceId: 'unknown' },
  ];
  expect(web.register('n0', { checks })).toMatchObject({ kind: 'error' });
  web.become('critical', 1, 2, 3, 4, 5);
  expect(incidentOf(web.tables, { members: 'instances', service: 'web' })).toMatchObject({ earlier: [] });
});

test('commands without a time: answers keep those before the last failure', () => {
  const web = new Harness(tenInstances().machine);
  const fail = (i: number) =>
    web.register(`n${i}`, { checks: [{ checkId: `alive${i}`, serviceId: `web${i}`, status: 'critical' }] });
  ALL.forEach(fail);
  expect(serviceHealth(web.tables, 'web', { passingOnly: true }).value).toHaveLength(5);
});

function restored(from: StateMachine): StateMachine {
  const copy = new StateMachine();
  const { revision, chunks } = from.snapshot();
  const builder = copy.restore(revision);
  for (const chunk of chunks()) builder.push(chunk);
  builder.finish();
  return copy;
}

/** An instance with its check, on one of a few nodes. */
const checked: fc.Arbitrary<Command> = fc
  .record({
    node: fc.constantFrom('n1', 'n2', 'n3'),
    serviceId: fc.constantFrom('i1', 'i2'),
    name: fc.constantFrom('web', 'web', 'web', 'Web'),
    status: fc.constantFrom('passing', 'passing', 'warning', 'critical'),
  })
  .map(({ node, serviceId, name, status }) => {
    const { node: _, ...service } = aService({ node, id: serviceId, service: name });
    const checks = [aCheck({ node, checkId: `own:${serviceId}`, serviceId, status })];
    return { type: 'register', node: aNode({ node }), skipNodeUpdate: true, service, checks };
  });

test('all servers decide the same, also those that were restarted or started from a snapshot in between', async () => {
  const times = fc.constantFrom(0, 10_000, INCIDENT_MS);
  const anyCase = fc.constant<Command>({ type: 'entry-set', ...ANY_CASE, value: '{}' });
  const anything = fc.oneof(
    { weight: 16, arbitrary: checked },
    { weight: 4, arbitrary: command },
    { weight: 2, arbitrary: threshold },
    anyCase,
  );
  const written = fc.record({ command: anything, afterMs: times });
  const history = fc.array(written, { minLength: 20, maxLength: 80 });
  let marks = 0;
  await fc.assert(
    fc.property(history, fc.nat(80), (commands, restart) => {
      const server = new StateMachine();
      let other = new StateMachine();
      let timeMs = 0;
      commands.forEach(({ command: each, afterMs }, at) => {
        if (at === restart) other = restored(server);
        timeMs += afterMs;
        const entry = stampCommand(encodeCommand(each), { timeMs, author, message: '' });
        const [one, two] = [server, other].map((each) => encodeDeltas(each.apply(at + 2, entry).deltas));
        expect(Buffer.compare(one!, two!)).toBe(0);
        marks += marksIn(server.view.tables);
      });
      expect(other.hash()).toBe(server.hash());
    }),
    { numRuns: 50 },
  );
  expect(marks).toBeGreaterThan(50);
});

/** How many instances are marked, each for a reason. */
function marksIn(tables: ReadTables): number {
  const marked = [...tables.services.rows()].filter(({ isProtected }) => isProtected);
  for (const instance of marked) {
    expect(incidentOf(tables, judgedBy(tables, instance))?.isProtected).toBe(true);
    expect(thresholdFor(tables, instance)).toBeGreaterThan(0);
    expect(['warning', 'critical']).toContain(healthIn(tables, instance));
  }
  return marked.length;
}
