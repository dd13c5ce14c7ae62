import { replaceAppliance } from './appliances';
import { populate } from './applications/population';
import { populateTools } from './applications/tools';
import { holdLock, prepareLocks } from './locks';
import { Mesh } from './mesh';
import { prepareReaders, startReaders } from './readers';
import { letTokenExpire, revokeToken } from './tokens';
import type { World } from './world';

/** The agents need these settings beside those of `settingsOf`. */
export const DISCOVERY_SETTINGS = { external_checks: { enabled: true }, enable_script_checks: true };

/** Runs all applications, operators and readers until `disturb` has ended. Returns the first broken promise, if any. */
export async function inhabit(world: World, disturb: () => Promise<void>): Promise<string | undefined> {
  world.spawn(async () => {
    await prepareReaders(world);
    await prepareLocks(world);
    await new Mesh(world).start(world.timeline.pick(world.cluster.clientAgents));
    populate(world);
    populateTools(world);
    startReaders(world);
    const ofTokens = world.cluster.hasAcls ? [letTokenExpire, revokeToken] : [];
    for (const activity of [holdLock, holdLock, replaceAppliance, ...ofTokens]) world.repeat(() => activity(world));
    await disturb();
    world.end();
  });
  await new Promise((resolve) => world.ended.addEventListener('abort', resolve));
  return world.finding;
}
