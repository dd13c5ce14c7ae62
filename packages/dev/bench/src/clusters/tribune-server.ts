/**
 * A production server as a process, started by `tribune-cluster.ts`. Gossip is replaced: the parent sends the members.
 */
import { createLogger, Metrics, systemClock, systemRandom } from '@tribune/platform';
import { createRaftServer } from '@tribune/raft-core';
import { fakeMembership, FakePool, serverMember, type ServerMemberFields } from '@tribune/raft-core/testing';

/** The only argument, as JSON. */
export interface ServerArguments {
  readonly name: string;
  readonly id: string;
  readonly dataDir: string;
  /** Servers of the cluster. */
  readonly expect: number;
}

/** Message of the parent when all servers have reported their ports. */
export interface MembersMessage {
  readonly members: readonly ServerMemberFields[];
}

async function main({ name, id, dataDir, expect }: ServerArguments): Promise<void> {
  const pool = new FakePool();
  const server = createRaftServer(
    {
      id,
      nodeName: name,
      datacenter: 'dc1',
      rpcAddress: '127.0.0.1:0',
      advertiseAddress: '127.0.0.1',
      dataDir,
      bootstrap: false,
      bootstrapExpect: expect,
    },
    {
      security: 'plain',
      membership: fakeMembership(pool, name),
      clock: systemClock,
      random: systemRandom,
      logger: createLogger({ level: 'warn', format: 'text' }),
      metrics: new Metrics(),
      onFatal: () => process.exit(1),
    },
  );
  await server.start();
  process.on('message', ({ members }: MembersMessage) => members.forEach((each) => pool.set(serverMember(each))));
  process.once('SIGTERM', () => void server.stop().then(() => process.exit(0)));
  // The parent has exited.
  process.once('disconnect', () => process.exit(0));
  process.send!({ rpcPort: server.rpcPort });
}

void main(JSON.parse(process.argv[2]!) as ServerArguments);
