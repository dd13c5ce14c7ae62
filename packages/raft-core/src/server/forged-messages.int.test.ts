import { Metadata, type Client, type ClientDuplexStream } from '@grpc/grpc-js';
import { callUnary, openClient } from '@tribune/protocol';
import { eventually } from '@tribune/testkit';
import { FakePool } from '../testing/fake-membership';
import { setKey, TestServer, write } from '../testing/test-server';
import { messageToWire } from '../transport/message-wire';

type Exchange = Client & { exchange(metadata: Metadata): ClientDuplexStream<object, object> };

/** A process that can connect to the server RPC port, knows all ids and addresses, and is not a server. */
describe('forged messages on the server RPC port', () => {
  let servers: TestServer[];
  const leader = (): TestServer | undefined => servers.find((server) => server.isLeader);
  const terms = (): number[] => servers.map((server) => server.running.raftStatus().term);

  beforeAll(async () => {
    const pool = new FakePool();
    const names = ['one', 'two', 'three'];
    servers = await Promise.all(names.map((name) => TestServer.create(name, pool, { bootstrapExpect: 3 })));
    await Promise.all(servers.map((server) => server.start()));
    await eventually(() => leader() !== undefined);
  });
  afterAll(() => Promise.all(servers.map((server) => server.remove())));

  /** Resolves when the server ends the stream. */
  async function send(target: TestServer, metadata: Record<string, string>, term: number): Promise<void> {
    const client = openClient<Exchange>('tribune.raft.v1.RaftTransport', {
      security: 'plain',
      address: target.address,
    });
    const headers = new Metadata();
    for (const [name, text] of Object.entries(metadata)) headers.set(name, text);
    const stream = client.exchange(headers);
    const ended = new Promise<void>((resolve) => stream.on('end', resolve).on('error', () => resolve()));
    stream.on('data', () => undefined);
    const from = metadata['raft-from'] ?? '';
    stream.write(messageToWire({ type: 'heartbeat', from, to: target.id, term, commitIndex: 0, readToken: 0 }));
    await ended;
    client.close();
  }

  it.each([
    ['the leader', () => leader()!.id],
    ['a follower', () => servers.find((server) => !server.isLeader)!.id],
    ['an unknown server', () => 'stranger'],
    ['nobody', () => ''],
  ])('are ignored when they claim to come from %s', async (_who, claimed) => {
    const before = terms();
    const leaderId = leader()!.id;
    for (const target of servers)
      for (const nonce of ['', 'guessed'])
        await send(target, { 'raft-from': claimed(), 'raft-nonce': nonce }, 4_000_000_000);
    expect(terms()).toEqual(before);
    expect(leader()!.id).toBe(leaderId);
    expect(await write(servers[0]!.state, setKey('a', '1'))).toEqual({ kind: 'done', ok: true });
  });

  it('do not reveal the nonce of a server', async () => {
    const client = openClient('tribune.raft.v1.RaftTransport', { security: 'plain', address: servers[0]!.address });
    for (const nonce of ['', 'guessed']) {
      const answer = await callUnary(client, 'confirmPeer', { from: servers[1]!.id, nonce });
      expect(answer).toEqual({ confirmed: false });
    }
    client.close();
  });
});
