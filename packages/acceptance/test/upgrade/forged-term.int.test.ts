import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Metadata, type ClientDuplexStream } from '@grpc/grpc-js';
import { ProcessCluster, TRIBUNE, UNSECURED } from '@tribune/testkit';
import { plainClient } from '../../src/plain-grpc';
import { isFirstRelease, PREVIOUS } from '../../src/previous-release';

/** In the first release, any process that could connect to port 8300 could end all elections with one message. */
(isFirstRelease ? describe : describe.skip)('a cluster of the first release with a forged term', () => {
  let cluster: ProcessCluster;
  const keys = Array.from({ length: 20 }, (_, i) => `kept/${String(i).padStart(2, '0')}`);
  const idOf = (folder: string): string => readFileSync(join(folder, 'node-id'), 'utf8').trim();

  beforeAll(async () => {
    cluster = await ProcessCluster.start({ ...UNSECURED, program: PREVIOUS, clientAgents: 0 });
  });
  afterAll(() => cluster.dispose());

  async function sendHeartbeat(term: number): Promise<void> {
    const [from, to] = cluster.servers.map((server) => ({ id: idOf(server.dataFolder), port: server.ports.server }));
    const client = plainClient('tribune/raft/v1/raft.proto', 'tribune.raft.v1.RaftTransport', to!.port);
    const metadata = new Metadata();
    metadata.set('raft-from', from!.id);
    const stream = client['Exchange']!(metadata) as ClientDuplexStream<object, object>;
    stream.on('error', () => undefined).on('data', () => undefined);
    stream.write({ from: from!.id, to: to!.id, term, heartbeat: { commitIndex: 0, readToken: 0 } });
    // Each server has received a vote request with a term that is too high.
    for (const server of cluster.servers) await server.process.prints(/is not a safe integer/);
    stream.cancel();
    client.close();
  }

  it('is recovered by the new version with the steps of docs/guides/troubleshoot.md, and keeps its data', async () => {
    for (const key of keys) await cluster.servers[0]!.http.put(`/v1/kv/${key}`, key);
    await sendHeartbeat(Number.MAX_SAFE_INTEGER);
    await Promise.all(cluster.servers.map((server) => server.kill()));

    for (const server of cluster.servers) server.run(TRIBUNE);
    // Only the recipient has certainly stored the term. Another server may have rejected every message with it.
    const recipient = cluster.servers[1]!.start().process;
    await recipient.exited;
    expect(recipient.output).toMatch(/the stored term \d+ is invalid.*write peers\.json/);
    const peers = cluster.servers.map(({ dataFolder, ports }) => {
      return { id: idOf(dataFolder), address: `127.0.0.1:${ports.server}`, non_voter: false };
    });
    for (const { dataFolder } of cluster.servers)
      writeFileSync(join(dataFolder, 'raft/peers.json'), JSON.stringify(peers));
    for (const server of cluster.servers) server.start();
    await cluster.ready();
    for (const { http } of cluster.servers) {
      expect(await http.json<string[]>('/v1/kv/kept/?keys&consistent')).toEqual(keys);
      expect(await http.put('/v1/kv/after', 'x')).toBe('true');
    }
  });
});
