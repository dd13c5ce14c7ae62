import { seededRandom } from '@tribune/platform';
import type { SimNetwork } from '../world/sim-network';
import type { SimServer } from '../world/sim-server';
import { noFaults } from './profiles';
import { FaultInjector } from './fault-injector';

/** A server whose node has failed; its disk reported `diskFailure`. */
function failed(id: string, failure: Error, diskFailure?: Error) {
  const server = { id, failure, isOn: true, disk: { failure: diskFailure }, crash: () => void (server.isOn = false) };
  return server as unknown as SimServer;
}

test.each(['step', 'end'] as const)(
  '%s: a server that stopped because of a bug is reported, one with a disk error is not',
  (when) => {
    const broken = new Error('input/output error');
    const servers = [failed('s0', broken, broken), failed('s1', new Error('an invariant'), undefined)];
    const network = { healAll: () => undefined } as unknown as SimNetwork;
    const told: string[] = [];
    for (const server of servers) Object.assign(server, { start: async () => undefined });
    const injector = new FaultInjector({ ...noFaults, heal: 0 }, servers, network, seededRandom(1), (what) =>
      told.push(what),
    );
    injector[when]();
    expect(told).toEqual(['s1 stopped by itself: an invariant']);
    // They may restart.
    expect(servers.map(({ isOn }) => isOn)).toEqual([false, false]);
  },
);
