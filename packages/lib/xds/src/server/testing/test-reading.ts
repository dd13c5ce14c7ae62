import type { LocalAccessControl } from '@tribune/acl';
import { createPipeline } from '@tribune/pipeline';
import { systemRandom, type Clock } from '@tribune/platform';
import type { StateApi } from '@tribune/protocol';
import type { View } from '@tribune/state-store';
import type { StateCollaborators } from '../followed-state';

/** Returns what reads a view that is always current. `catchUp` runs before each fence is passed. */
export function testReading(
  view: View,
  access: LocalAccessControl,
  clock: Clock,
  catchUp = (): void => undefined,
): StateCollaborators {
  const readFence: StateApi['readFence'] = async () => {
    await Promise.resolve().then(catchUp);
    return { kind: 'confirmed', revision: view.revision };
  };
  const state = { readFence } as StateApi;
  const settings = { datacenter: 'dc1', leaderHoldMs: 0, state, view, access, clock, random: systemRandom };
  return { view, access, clock, pipeline: createPipeline(settings) };
}
