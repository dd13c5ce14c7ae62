import type { Agent } from '../../deployment';
import { BOUNDS, type CheckRules } from '../model';
import type { World } from '../world';
import { aliasHealth } from './alias-health';
import type { Application, Blueprint } from './application';
import {
  ail,
  cleanUp,
  cleanUpWithheld,
  drain,
  drainBriefly,
  failSecondCheck,
  flap,
  linger,
  maintain,
  maintainAtAgent,
  move,
  nag,
  reaches,
  remove,
  weigh,
  type Episode,
} from './episodes';
import { PortHealth } from './port-health';
import { ProbedHealth } from './probed-health';
import { ExternalApplication, LeasedApplication, LocalApplication } from './registrations';
import { TtlHealth } from './ttl-health';

/** Proxies call `web`. `job` has the leases. `mail` has a sidecar, which not all of its callers may read. */
export const SERVICES = ['web', 'job', 'mail'] as const;

const REAPED_AFTER_MS = 60_000;
const EPISODES_PER_LIFE = 3;
const SLOW_START: Partial<CheckRules> = { initial: 'warning', startPeriodMs: 7_000 };
const RULES: readonly Partial<CheckRules>[] = [
  {},
  { successBeforePassing: 2, failuresBeforeWarning: 2, failuresBeforeCritical: 3 },
  { failuresBeforeWarning: 2, failuresBeforeCritical: 2 },
];

/** These need no write to the servers, so they go on during every fault. */
const OWN = [ail, move, flap];
const OF_LOCAL = [
  cleanUp,
  ail,
  nag,
  drain,
  remove,
  flap,
  drainBriefly,
  move,
  cleanUpWithheld,
  maintainAtAgent,
  weigh,
  failSecondCheck,
  maintain,
];
const OF_HEARTBEATS = [cleanUp, ail, nag, move, cleanUpWithheld, ail];
const OF_EXTERNAL = [ail, nag, flap, drainBriefly, move, ail, drain];
const OF_LEASED = [ail, nag, move, flap];
const LEASE_ENDS: readonly ((application: LeasedApplication) => Promise<void>)[] = [
  (application) => application.abandon(),
  (application) => application.drainAway(5_000),
  (application) => application.stop(),
];

export const probed = (service: string, rules?: Partial<CheckRules>): Blueprint => ({
  service,
  health: (application) => new ProbedHealth(application, rules),
});

/** Starts all applications. Each that ends has a successor. */
export function populate(world: World): void {
  const agents = world.cluster.clientAgents;
  const local = (blueprint: Blueprint): Application => new LocalApplication(world, blueprint, world.rotate(agents));
  const external = (blueprint: Blueprint): Application => new ExternalApplication(world, blueprint);
  const web = (): Blueprint => probed('web', world.rotate(RULES));
  for (const agent of agents) {
    world.repeat(() => live(new LocalApplication(world, web(), agent), OF_LOCAL));
    world.repeat(() => live(local({ service: 'web', health: (one) => new TtlHealth(one) }), OF_HEARTBEATS));
  }
  world.repeat(() => live(local(probed('web')), OF_LOCAL));
  world.repeat(() => live(local({ service: 'job', health: (one) => new PortHealth(one) }), OWN));
  world.repeat(() => live(external(web()), OF_EXTERNAL));
  world.repeat(() => liveOnLease(new LeasedApplication(world, probed('job', world.rotate(RULES)))));
  world.repeat(() => liveWithAliases(local(probed('job')), agents));
  world.spawn(() => wander(local({ ...probed('mail'), fields: { Connect: { SidecarService: {} } } })));
  const places = [local, external];
  world.repeat(() => startSlowly(world.rotate(places)(probed('job', SLOW_START))));
  const check = { DeregisterCriticalServiceAfter: `${REAPED_AFTER_MS}ms` };
  for (const place of places) world.repeat(() => dieForGood(place({ ...probed('job'), check })));
}

async function experience(application: Application, episode: Episode): Promise<void> {
  const { world, model, node } = application;
  // An operator acts on what the catalog shows, and therefore waits until that is certain.
  const isSettled = (): boolean =>
    world.disturbances.isCalm(world.since(), node.agent) && model.verdict('passing', world.since()) === 'must';
  const isPossible = OWN.includes(episode) || (await world.until(isSettled, 8_000));
  await (isPossible ? episode : world.rotate(OWN))(application);
  await linger(application);
}

async function live(application: Application, choices: readonly Episode[]): Promise<void> {
  await application.start();
  await reaches(application, 'passing');
  for (let count = 0; count < EPISODES_PER_LIFE; count++)
    await experience(application, application.world.rotate(choices));
  await application.stop();
}

async function liveOnLease(application: LeasedApplication): Promise<void> {
  const { world } = application;
  await application.start();
  await linger(application);
  await experience(application, world.rotate(OF_LEASED));
  await world.rotate(LEASE_ENDS)(application);
}

/** Aliases live briefly, because one of another node follows only its first five changes at once. */
async function liveWithAliases(target: Application, agents: readonly Agent[]): Promise<void> {
  const { world } = target;
  const blueprint: Blueprint = { service: 'job', health: (one) => aliasHealth(one, target) };
  const aliases = agents.map((agent) => new LocalApplication(world, blueprint, agent));
  for (const one of [target, ...aliases]) await one.start();
  await world.pause(8_000);
  await experience(target, ail);
  await target.stop();
  await world.pause(6_000);
  for (const alias of aliases) await alias.stop();
}

async function wander(application: Application): Promise<void> {
  for (; ; await application.world.pause(5_000, 10_000)) await application.start();
}

/** It is ready before or after the end of its start period. A failure after its first success counts at once. */
async function startSlowly(application: Application): Promise<void> {
  application.become('fails');
  await application.start();
  await application.world.pause(application.world.timeline.pick([500, 14_000]));
  application.become('works');
  await reaches(application, 'passing');
  await ail(application);
  await application.stop();
}

/** It fails at first, which does not count once it has recovered. Then it dies, and must be deregistered. */
async function dieForGood(application: Application): Promise<void> {
  const { world, model } = application;
  application.become('fails');
  model.isExpired.add({ values: [true], fromMs: world.nowMs + REAPED_AFTER_MS });
  await application.start();
  await linger(application);
  application.become('works');
  if ((await reaches(application, 'passing')) && model.verdict('passing', world.since()) === 'must')
    await world.change(model.isExpired, false, () => Promise.resolve());
  application.become('dead');
  const times = { fromMs: world.nowMs + REAPED_AFTER_MS - BOUNDS.sync, withinMs: REAPED_AFTER_MS + BOUNDS.reaping };
  const end = model.isExpired.add({ values: [true], ...times });
  await reaches(application, 'critical');
  end.doneMs = world.nowMs;
  await world.until(() => model.verdict('registered', world.since()) === 'must not');
  application.retire();
}
