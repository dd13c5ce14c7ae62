import { accessorOf } from '../../provision';
import { TOKENS } from '../../settings';
import { BOUNDS, InstanceModel, STATUSES } from '../model';
import { createToken } from '../tokens';
import type { World } from '../world';
import type { Application, Blueprint } from './application';
import { linger, nag, reaches } from './episodes';
import type { Condition } from './health';
import { H2PING, PortHealth, UDP, type Port } from './port-health';
import { ProbedHealth } from './probed-health';
import { CUSTOM_HTTP, DOCKER, GRPC, HTTP, SCRIPT, type Protocol } from './protocols';
import { ConfiguredApplication, ExternalApplication, LocalApplication } from './registrations';

/** This service has the less common kinds of checks and registrations. It has few readers, which keeps a run cheap. */
export const TOOL = 'tool';

const CONDITIONS: readonly Condition[] = ['works', 'hangs', 'struggles', 'fails', 'works', 'dead'];

const probedBy = (role: string, protocol: Protocol): Blueprint => ({
  ...{ service: TOOL, role },
  health: (application) => new ProbedHealth(application, {}, protocol),
});

const listeningOn = (role: string, port: Port): Blueprint => ({
  ...{ service: TOOL, role },
  health: (application) => new PortHealth(application, port),
});

export function populateTools(world: World): void {
  const { cluster, host } = world;
  const local = (one: Blueprint): Application => new LocalApplication(world, one, world.rotate(cluster.clientAgents));
  const places = [local, (one: Blueprint): Application => new ExternalApplication(world, one), local];
  const overNetwork = [
    ...[probedBy('custom', CUSTOM_HTTP), probedBy('grpc', GRPC)],
    ...[listeningOn('udp', UDP), listeningOn('h2ping', H2PING)],
  ];
  for (const blueprint of overNetwork) world.repeat(() => passThrough(world.rotate(places)(blueprint), CONDITIONS));
  world.repeat(() => plantStray(world));
  if (cluster.hasAcls) world.repeat(() => outliveToken(world));
  if (!host.agentMachines) return;
  for (const blueprint of [probedBy('script', SCRIPT), probedBy('docker', DOCKER)])
    world.repeat(() => passThrough(local(blueprint), CONDITIONS));
  world.repeat(async () => {
    const configured = new ConfiguredApplication(world, probedBy('file', HTTP), world.rotate(cluster.clientAgents));
    await configured.start().then(() => nag(configured));
    await passThrough(configured, ['works', 'fails']);
  });
}

async function passThrough(application: Application, conditions: readonly Condition[]): Promise<void> {
  await application.start();
  for (const condition of conditions) {
    application.become(condition);
    await application.world.pause(6_500, 7_500);
  }
  await application.stop();
}

/** An instance that dies after its token was deleted must not stay healthy. */
async function outliveToken(world: World): Promise<void> {
  const { cluster } = world;
  const { secret: token } = await createToken(world, {});
  const orphan = new LocalApplication(
    world,
    { ...probedBy('orphan', HTTP), token },
    world.rotate(cluster.clientAgents),
  );
  await orphan.start();
  await world.until(() => orphan.model.verdict('passing', world.since()) === 'must');
  // Without its token, the agent cannot repair the instance after a fault, so nothing demands its presence any more.
  orphan.model.isExpired.add({ values: [true], fromMs: world.nowMs });
  const line = `DELETE /acl/token/${accessorOf(token)}?ns=${cluster.namespace}`;
  await world.atServers(() => world.insist({ line, token: TOKENS.operator }));
  orphan.become('dead');
  await reaches(orphan, 'critical').then(() => linger(orphan));
  await orphan.stop();
}

/** Somebody registers an instance in the catalog, on a node whose agent does not know it. Anti-entropy must remove it. */
async function plantStray(world: World): Promise<void> {
  const { cluster, disturbances } = world;
  const [{ name }, ID, Address] = [
    world.rotate(cluster.clientAgents),
    `stray-${world.nextNumber()}`,
    world.host.newAddress(),
  ];
  const stray = new InstanceModel(disturbances, ID, TOOL, world.node(name), { during: () => new Set(STATUSES) });
  stray.addresses.push(Address);
  world.instances.push(stray);
  const removal = stray.isExpired.add({ values: [true], fromMs: world.nowMs, withinMs: BOUNDS.antiEntropy });
  const Service = { ID, Service: TOOL, Address, Namespace: cluster.namespace || undefined };
  const body = { Node: name, Address, SkipNodeUpdate: true, Service };
  await world.write(stray.address, Address, { line: 'PUT /catalog/register', body, token: TOKENS.operator });
  removal.doneMs = world.nowMs;
  await world.until(() => stray.verdict('registered', world.since()) === 'must not');
}
