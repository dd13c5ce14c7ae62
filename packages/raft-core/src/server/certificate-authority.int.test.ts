import { CERTIFICATE_ROOT } from '@tribune/model';
import { entries, type EntryRow } from '@tribune/state-store';
import { eventually } from '@tribune/testkit';
import { FakePool } from '../testing/fake-membership';
import { TestServer } from '../testing/test-server';

describe('the certificate authority of a datacenter', () => {
  let servers: TestServer[];
  beforeEach(async () => {
    const pool = new FakePool();
    const settings = { bootstrapExpect: 3, certificateAuthority: {} };
    servers = await Promise.all(['one', 'two', 'three'].map((name) => TestServer.create(name, pool, settings)));
    await Promise.all(servers.map((server) => server.start()));
  });
  afterEach(() => Promise.all(servers.map((server) => server.remove())));

  const leader = (): TestServer | undefined => servers.find((server) => server.isLeader);
  const rootsOf = (server: TestServer): readonly EntryRow[] =>
    entries(server.running.view.tables, CERTIFICATE_ROOT).value;

  it('is created once and stays the same under the next leader', async () => {
    await eventually(() => servers.every((server) => rootsOf(server).length === 1));
    const [before] = rootsOf(servers[0]!);
    const first = leader()!;
    await first.stop();
    servers = servers.filter((server) => server !== first);
    await eventually(() => leader() !== undefined);
    await leader()!.state.readFence();
    expect(rootsOf(leader()!)).toEqual([before]);
    await first.remove();
  });
});
