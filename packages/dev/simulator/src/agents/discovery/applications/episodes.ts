import { TOKENS } from '../../settings';
import { BOUNDS, isCertain, WEIGHTS, type Status } from '../model';
import type { Write } from '../world';
import type { Application } from './application';
import type { Condition } from './health';
import { catalogRemoval } from './registrations';

/** Something that happens to a working application, which works again afterwards. */
export type Episode = (application: Application) => Promise<void>;

const PATIENCE_MS = 15_000;
const AILMENTS: readonly Condition[] = ['fails', 'hangs', 'struggles', 'dead', 'lies'];
const FAILURES: readonly Condition[] = ['fails', 'dead'];

/** Leaves the readers time to see a state after all bounds have passed. */
export const linger = ({ world }: Application): Promise<void> => world.pause(3_500, 5_000);

/** Returns whether the catalog must have this status by now. A disturbance can leave that open. */
export const reaches = ({ world, model }: Application, status: Status, limitMs = PATIENCE_MS): Promise<boolean> =>
  world.until(() => isCertain(model.status, status, world.since()), limitMs);

const overrideOf = ({ node, id, world }: Application): string =>
  `/catalog/instance/${node.name}/${id}?ns=${world.cluster.namespace}`;

export const ail: Episode = async (application) => {
  const condition = application.world.rotate(AILMENTS);
  application.become(condition);
  await (condition === 'struggles' ? linger(application) : reaches(application, 'critical'));
  await linger(application);
  application.become('works');
  await reaches(application, 'passing');
};

export const flap: Episode = async (application) => {
  for (const condition of ['fails', 'works', 'fails', 'works'] as const) {
    application.become(condition);
    await application.world.pause(500, 5_000);
  }
};

/** A registrar repeats the registration more often than the check runs, while the application works, hangs, and works again. */
export const nag: Episode = async (application) => {
  const { world } = application;
  for (const condition of ['works', 'hangs', 'works'] as const) {
    application.become(condition);
    const endMs = world.nowMs + world.timeline.between(4_000, 10_000);
    while (world.nowMs < endMs) await application.repeat().then(() => world.pause(300, 1_500));
  }
};

export const move: Episode = (application) => application.start();

/** The override outlasts a new registration. */
const withhold =
  (body: object): Episode =>
  async (application) => {
    const { world, model } = application;
    await world.write(model.isWithheld, true, { line: `PUT ${overrideOf(application)}`, body });
    if (world.timeline.random.next() < 0.5) await application.start();
    await linger(application);
    await world.write(model.isWithheld, false, { line: `DELETE ${overrideOf(application)}` });
  };

export const drain = withhold({ Drain: true });
export const maintain = withhold({ Maintenance: true });

export const drainBriefly: Episode = async (application) => {
  const { world, model } = application;
  await world.atServers(async () => {
    const spanMs = world.timeline.between(4_000, 8_000);
    const endMs = world.nowMs + spanMs;
    const body = { Drain: true, DrainUntil: new Date(world.cluster.wallMs + spanMs + 1).toISOString() };
    await world.change(model.isWithheld, true, () => world.insist({ line: `PUT ${overrideOf(application)}`, body }));
    const doneMs = Math.max(endMs, world.nowMs);
    model.isWithheld.add({ values: [false], fromMs: endMs, doneMs, withinMs: BOUNDS.expiry });
  });
  await world.until(() => isCertain(model.isWithheld, false, world.since()));
};

export const maintainAtAgent: Episode = async (application) => {
  const { world, model, agent, id } = application;
  for (const isOn of [true, false]) {
    const line = `PUT /agent/service/maintenance/${id}?enable=${isOn}&ns=${world.cluster.namespace}`;
    await world.change(model.isWithheld, isOn, () => world.insist({ line, agent }), BOUNDS.sync);
    if (isOn) await linger(application);
  }
};

/** An instance is as healthy as its worst check, and a new TTL check is critical. */
export const failSecondCheck: Episode = async (application) => {
  const { world, model, agent, id } = application;
  const change = (isWithheld: boolean, path: string, body?: object): Promise<unknown> => {
    const line = `PUT /agent/check/${path}?ns=${world.cluster.namespace}`;
    return world.change(model.isWithheld, isWithheld, () => world.insist({ line, body, agent }), BOUNDS.sync);
  };
  await change(true, 'register', { Name: `second-${id}`, ServiceID: id, TTL: '1h' });
  await linger(application);
  await change(false, `deregister/second-${id}`);
};

export const weigh: Episode = async (application) => {
  const { world, model } = application;
  const line = `PUT ${overrideOf(application)}`;
  const Weight = world.timeline.pick([2, 7]);
  await world.write(model.weight, Weight, { line, body: { Weight } });
  await linger(application);
  await world.write(model.weight, WEIGHTS.Passing, { line, body: { Weight: null } });
};

/** Returns a job's removal, through one of Consul's routes. */
function jobRemoval(application: Application): Write {
  const { world, model, node, id } = application;
  const Service = { ID: id, Service: model.service, Namespace: world.cluster.namespace || undefined };
  const body = [{ Service: { Verb: 'delete', Node: node.name, Service } }];
  return world.timeline.pick([catalogRemoval(application), { line: 'PUT /txn', body, token: TOKENS.operator }]);
}

/** A job removes an instance that an operator has made critical. The override holds, and the instance returns after it. */
export const cleanUpWithheld: Episode = async (application) => {
  const { world, model } = application;
  const [line, field] = [`PUT ${overrideOf(application)}`, world.timeline.pick(['Drain', 'Maintenance'])];
  await world.write(model.isWithheld, true, { line, body: { [field]: true } });
  model.isRemoved.add({ values: [true], fromMs: world.nowMs });
  await world.atServers(() => world.insist(jobRemoval(application)));
  await linger(application);
  if (world.timeline.random.next() < 0.5) await application.start().then(() => linger(application));
  await world.write(model.isWithheld, false, { line, body: { [field]: null } });
  await world.change(model.isRemoved, false, () => Promise.resolve(), BOUNDS.resync);
  await world.until(() => isCertain(model.isRemoved, false, world.since()));
};

/** A job removes the critical instance through Consul's routes. It must return when it recovers. */
export const cleanUp: Episode = async (application) => {
  const { world, model } = application;
  application.become(world.rotate(FAILURES));
  if (!(await reaches(application, 'critical'))) return application.become('works');
  await world.write(model.isRemoved, true, jobRemoval(application));
  await linger(application);
  application.become('works');
  await world.change(model.isRemoved, false, () => Promise.resolve(), BOUNDS.resync);
  await world.until(() => isCertain(model.isRemoved, false, world.since()));
};

/** `tribune catalog remove` outlasts a job's removal and a recovery. It ends with `-undo`, or with a registration. */
export const remove: Episode = async (application) => {
  const { world, model, node, id } = application;
  const run = async (flags: string): Promise<void> => {
    const line = `catalog remove ${flags}-namespace=${world.cluster.namespace} -node=${node.name} -service=${id}`;
    world.timeline.log('world', line);
    while ((await world.host.command(world.anyAgent(), line)).code !== 0) await world.pause(1_000);
  };
  await world.atServers(() => world.change(model.isRetired, true, () => run('')));
  await world.atServers(() => world.insist(catalogRemoval(application)));
  await flap(application);
  if (world.timeline.random.next() < 0.5)
    await world.atServers(() => world.change(model.isRetired, false, () => run('-undo '), BOUNDS.copy));
  else await world.atServers(() => world.change(model.isRetired, false, () => application.start(), BOUNDS.copy));
};
