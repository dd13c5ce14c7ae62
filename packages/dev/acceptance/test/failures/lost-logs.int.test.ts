import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { type AgentProcess, OPERATOR_BY_DEFAULT, ProcessCluster } from '@tribune/testkit';

/** A server keeps its identity and loses its log: its volume is not mounted, or the folder was deleted. */
describe('a server that lost its log', () => {
  const RAFT = 'raft';

  it('refuses to start when no other server has the log, and says what to do', async () => {
    const cluster = await ProcessCluster.start({ ...OPERATOR_BY_DEFAULT, servers: 1, clientAgents: 0 });
    try {
      const [server] = cluster.servers as [AgentProcess];
      await server.http.put('/v1/kv/kept');
      await server.kill();
      const folder = join(server.dataFolder, RAFT);
      const marker = readFileSync(join(server.dataFolder, 'raft-head'));
      rmSync(folder, { recursive: true });
      server.start();
      await server.process.ended;
      expect(server.process.output).toMatch(/this is the only server that had them.*mount it and start again/);
      expect(existsSync(join(server.dataFolder, 'node-id'))).toBe(true);
      // It also refuses the next start, and starts only with an empty data directory.
      await server.start().process.ended;
      expect(marker.length).toBeGreaterThan(0);
      rmSync(join(server.dataFolder, 'raft-head'));
      rmSync(folder, { recursive: true });
      await server.start().ready();
    } finally {
      await cluster.dispose();
    }
  });
});
