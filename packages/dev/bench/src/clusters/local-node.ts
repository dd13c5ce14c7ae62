import { join } from 'node:path';
import { silentLogger, systemClock, systemRandom } from '@tribune/platform';
import { RaftNode, type PeerTransport, type StateMachine } from '@tribune/raft-core';
import { FileSnapshotStore, LevelLogStore } from '@tribune/raft-core/testing';
import { encodeCommand } from '@tribune/state-store';
import { inDefaultTenant } from '@tribune/tenancy';
import { eventually } from '@tribune/testkit';
import type { Target } from '../load/target';
import { bytesOf } from '../load/target';

const ID = '00000000-0000-4000-8000-000000000000';
const ADDRESS = '127.0.0.1:1';

/** Returns consensus alone on a real disk, without other servers. */
export function localNode(
  dataDir: string,
  stateMachine: StateMachine,
  options: Partial<RaftNodeOptions> = {},
): RaftNode {
  return new RaftNode(
    { id: ID, address: ADDRESS, freeBytesMin: 0, ...options },
    {
      logStore: new LevelLogStore({ directory: join(dataDir, 'log'), serverId: ID }),
      snapshotStore: new FileSnapshotStore(join(dataDir, 'snapshots'), silentLogger),
      transport: nobody,
      stateMachine,
      clock: systemClock,
      random: systemRandom,
      logger: silentLogger,
    },
  );
}

/** Starts a node without data, and resolves when it leads. */
export async function lead(node: RaftNode): Promise<void> {
  await node.start();
  await node.bootstrap([{ id: ID, address: ADDRESS }]);
  await eventually('the lead', async () => node.status().role === 'leader');
}

/** Writes a key through a node whose state machine is the server's. Returns false if the node refuses it for now. */
export async function writeKey(node: RaftNode, key: string, value: Buffer): Promise<boolean> {
  const operation = { verb: 'set', key: inDefaultTenant(key), value, flags: 0n } as const;
  const outcome = await node.propose(encodeCommand({ type: 'kv', operation }));
  if (outcome.kind === 'applied') return true;
  if ('retryable' in outcome && outcome.retryable) return false;
  throw new Error(`the write was not applied: ${JSON.stringify(outcome)}`);
}

/** Starts a local node with a state machine that stores nothing. */
export async function startLocalNode(dataDir: string): Promise<Target> {
  const node = localNode(dataDir, nothing());
  await lead(node);
  return {
    name: 'RaftNode',
    pids: [process.pid],
    write: (n) => node.propose(bytesOf(n)),
    check(answer) {
      const { kind } = answer as Awaited<ReturnType<RaftNode['propose']>>;
      if (kind !== 'applied') throw new Error(`the write is ${kind}`);
    },
    stop: () => node.stop(),
  };
}

type RaftNodeOptions = ConstructorParameters<typeof RaftNode>[0];

const nobody: PeerTransport = {
  attach: () => undefined,
  send: () => undefined,
  sendSnapshot: () => Promise.reject(new Error('there are no peers')),
  setPeers: () => undefined,
  start: async () => undefined,
  stop: async () => undefined,
};

function nothing(): StateMachine {
  let last = 0;
  return {
    apply: (index) => void (last = index),
    snapshot: () => ({ index: last, chunks: [] }),
    restore: async (_chunks, index) => void (last = index),
  };
}
