import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { AgentProcess, eventually, TRIBUNE } from '@tribune/testkit';

/** Two servers in the first datacenter, one in each other, with encrypted gossip and a certificate for each datacenter. */
describe('several datacenters with TLS', () => {
  const encrypt = randomBytes(32).toString('base64');
  let folder: string;
  const servers = new Map<string, AgentProcess>();

  const tribune = async (line: string): Promise<void> =>
    void (await promisify(execFile)(process.execPath, [TRIBUNE, ...line.split(' ')], { cwd: folder }));

  /** A server whose certificate is of the datacenter `certified`. */
  async function start(
    name: string,
    datacenter: string,
    settings: object,
    certified = datacenter,
  ): Promise<AgentProcess> {
    const file = (end: string): string => join(folder, `${certified}-server-consul-0${end}`);
    const files = { ca_file: join(folder, 'consul-agent-ca.pem'), cert_file: file('.pem'), key_file: file('-key.pem') };
    const internal_rpc = { verify_incoming: true, verify_server_hostname: true };
    const tls = { defaults: { ...files, verify_outgoing: true }, internal_rpc };
    const own = await AgentProcess.choosePorts();
    const ports = { ...own, grpc: -1, grpc_tls: -1 };
    // Coordinates come with answered probes. A busy server that misses some is not declared failed.
    const gossip_wan = { probe_interval: '500ms', probe_timeout: '400ms', suspicion_mult: 60 };
    const all = { server: true, datacenter, encrypt, tls, ports, gossip_wan, ...settings };
    const agent = await AgentProcess.create(name, all, own);
    servers.set(name, agent);
    return agent.start().ready();
  }

  const ask = (name: string, path: string) => servers.get(name)!.http.send('GET', path);
  const wanMembers = async (name: string): Promise<readonly string[]> => {
    const members = await servers.get(name)!.http.json<readonly { readonly Name: string }[]>('/v1/agent/members?wan=1');
    return members.map((member) => member.Name).sort();
  };

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'tribune-dc-'));
    await tribune('tls ca create');
    for (const datacenter of ['dc1', 'dc2']) await tribune(`tls cert create -server -dc ${datacenter}`);
    const { ports } = await start('a', 'dc1', { bootstrap: true });
    const wan = { retry_join_wan: [`127.0.0.1:${ports.serf_wan}`], retry_interval_wan: '1s' };
    await start('b', 'dc1', { retry_join: [`127.0.0.1:${ports.serf_lan}`] });
    await start('c', 'dc2', { bootstrap: true, ...wan });
    await start('d', 'dc3', { bootstrap: true, ...wan }, 'dc2');
    await start('e', 'dc1', { server: false, retry_join: [`127.0.0.1:${ports.serf_lan}`] });
    for (const name of ['a', 'b', 'c'])
      await eventually('all servers', async () => (await wanMembers(name)).length === 4);
  });
  afterAll(async () => {
    await Promise.all([...servers.values()].map((server) => server.dispose()));
    rmSync(folder, { recursive: true, force: true });
  });

  it('a server that joined only its own datacenter is known to all, and knows all', async () => {
    for (const name of ['b', 'c']) expect(await wanMembers(name)).toEqual(['a.dc1', 'b.dc1', 'c.dc2', 'd.dc3']);
  });

  it('each answers for the others', async () => {
    expect(await servers.get('b')!.http.put('/v1/kv/color?dc=dc2', 'blue')).toBe('true');
    expect((await ask('c', '/v1/kv/color?raw')).text).toBe('blue');
    expect((await ask('c', '/v1/kv/color?dc=dc1')).status).toBe(404);
  });

  it('a client agent reaches them through the servers of its datacenter', async () => {
    const { http } = servers.get('e')!;
    await servers.get('c')!.http.put('/v1/kv/size', 'large');
    expect((await ask('e', '/v1/kv/size?raw&dc=dc2')).text).toBe('large');
    await http.put('/v1/catalog/register', { Datacenter: 'dc2', Node: 'web-1', Address: '10.2.0.1' });
    expect(await http.json('/v1/catalog/node/web-1?dc=dc2')).toMatchObject({ Node: { Datacenter: 'dc2' } });
    expect(await http.json('/v1/catalog/datacenters')).toHaveLength(3);
    await eventually('coordinates', async () => {
      return (await http.json<readonly object[]>('/v1/coordinate/datacenters')).length === 3;
    });
  });

  it('a gossip key reaches the other datacenters, and the answer names one that it has not reached', async () => {
    const Key = 'HS5lJ+XuTlYKWaeGYyG+/A==';
    const { status, text } = await servers.get('e')!.http.send('POST', '/v1/operator/keyring', JSON.stringify({ Key }));
    expect([status, text]).toEqual([500, expect.stringMatching(/^1 error occurred:\n\t\* dc3 \(LAN\) error: /)]);
    const pools = await servers.get('c')!.http.json<{ Keys: object }[]>('/v1/operator/keyring?local-only=true');
    expect(pools).toMatchObject([{ Datacenter: 'dc2', Keys: { [Key]: 1 } }]);
  });

  it('a server with the certificate of another datacenter gets no requests, and is logged', async () => {
    expect(await ask('a', '/v1/kv/color?dc=dc3')).toMatchObject({
      status: 500,
      text: expect.stringMatching(/^rpc error getting client: failed to get conn: .*server\.dc3\.consul/) as string,
    });
    await servers.get('a')!.process.prints(/a server of another datacenter is not used: .*server\.dc3\.consul/);
  });

  it('a server of another datacenter cannot join the LAN pool', async () => {
    const { serf_lan: port } = servers.get('c')!.ports;
    expect(await servers.get('a')!.http.send('PUT', `/v1/agent/join/127.0.0.1:${port}`)).toMatchObject({
      status: 500,
      text: expect.stringContaining("Member 'c' part of wrong datacenter 'dc2'") as string,
    });
  });
});
