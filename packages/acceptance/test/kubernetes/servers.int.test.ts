import { eventually, TRIBUNE } from '@tribune/testkit';
import { describeClient } from '../../src/client-program';
import { renderServers, type ServerRelease } from '../../src/kubernetes/chart';
import { StatefulSet } from '../../src/kubernetes/stateful-set';
import { NamespaceLinks } from '../../src/links/namespace-links';

const CONSUL = process.env.CONSUL_BINARY ?? 'consul';
const OURS = `${process.execPath} ${TRIBUNE}`;
const VALUES = ['server.replicas=3', 'global.acls.manageSystemACLs=true'];
/** Three pods start up to three times. */
const PLACES = 9;

let release: ServerRelease;
let links: NamespaceLinks;
let servers: StatefulSet;
beforeAll(async () => void (release = await renderServers(VALUES)));
beforeEach(() => {
  links = new NamespaceLinks(PLACES);
  servers = new StatefulSet(release, links);
});
afterEach(async () => {
  await servers.dispose();
  await links.close();
});

/** Returns the secret of the first token. */
async function writeWithToken(): Promise<string> {
  await servers.http(0).serves();
  const { SecretID } = JSON.parse(await servers.http(0).put('/v1/acl/bootstrap')) as { readonly SecretID: string };
  expect(await servers.http(0).put(`/v1/kv/color?token=${SecretID}`, 'blue')).toBe('true');
  return SecretID;
}

/** The catalog names the servers that are there, and no others: sidecars are sent to them. */
async function expectSame(token: string): Promise<void> {
  const http = servers.http(1);
  expect(await http.json(`/v1/kv/color?token=${token}`)).toMatchObject([
    { Value: Buffer.from('blue').toString('base64') },
  ]);
  await eventually('three voters', async () => (await http.json<string[]>('/v1/status/peers')).length === 3);
  await eventually('the new addresses in the catalog', async () => {
    const found = await http.json<{ readonly Address: string }[]>(`/v1/catalog/service/consul?token=${token}`);
    return found.map(({ Address }) => Address).join() === servers.addresses().join();
  });
}

test('three servers crash together and come back with new addresses', async () => {
  await servers.startAll(OURS);
  const token = await writeWithToken();
  await servers.crash();
  await servers.startAll(OURS);
  await expectSame(token);
});

describeClient('Consul', [CONSUL], () => {
  test('is replaced by a rolling update, with its data and tokens', async () => {
    await servers.startAll(CONSUL);
    const token = await writeWithToken();
    await servers.update(OURS);
    await expectSame(token);
  });

  test('goes on while its servers are left, and takes back those that wait', async () => {
    await servers.startAll(CONSUL);
    const token = await writeWithToken();
    await servers.update(OURS, 2);
    const { status, text } = await servers.http(2).send('GET', '/readyz');
    expect([status, text]).toEqual([503, expect.stringContaining('replaced: consul-consul-server-0')]);
    expect((await servers.http(0).send('GET', `/v1/kv/color?raw&token=${token}`)).text).toBe('blue');
    await servers.update(CONSUL, 2);
    await expectSame(token);
  });

  test('returns afterwards with the state that it had', async () => {
    await servers.startAll(CONSUL);
    const token = await writeWithToken();
    await servers.update(OURS);
    await expectSame(token);
    await servers.scaleToZero();
    servers.renameInVolumes('raft', 'raft.tribune');
    servers.renameInVolumes('raft.consul', 'raft');
    await servers.startAll(CONSUL);
    await expectSame(token);
  });
});
