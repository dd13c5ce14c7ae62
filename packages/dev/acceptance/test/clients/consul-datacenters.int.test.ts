import { X509Certificate } from 'node:crypto';
import { eventually, ProcessCluster, TOKENS } from '@tribune/testkit';
import { describeClient } from '../../src/client-program';
import { BESIDE_CONSUL, CONSUL_PROGRAMS, consulSecondaryOf, knowEachOther } from '../../src/beside-consul';

const MANAGEMENT = TOKENS.operator;

interface Root {
  readonly RootCert: string;
  readonly IntermediateCerts: readonly string[] | null;
}

describeClient("Consul's datacenters", CONSUL_PROGRAMS, () => {
  let tribune: ProcessCluster;
  let consul: ProcessCluster;
  afterEach(() => Promise.all([tribune?.dispose(), consul?.dispose()]));

  test('follow a primary datacenter of Tribune', async () => {
    const settings = { primary_datacenter: 'dc1', connect: { enabled: true } };
    tribune = await ProcessCluster.start({ ...BESIDE_CONSUL, settings });
    consul = await ProcessCluster.start(await consulSecondaryOf(tribune, settings));
    await knowEachOther(tribune, consul);
    const [here, there] = [tribune.servers[0]!, consul.servers[0]!];
    const by = (token: string) => `token=${token}`;
    const policy = { Name: 'app', Rules: 'key_prefix "app/" { policy = "write" }' };
    await here.http.put(`/v1/acl/policy?${by(MANAGEMENT)}`, policy);
    const { SecretID } = JSON.parse(
      await here.http.put(`/v1/acl/token?${by(MANAGEMENT)}`, { Policies: [{ Name: 'app' }] }),
    ) as { SecretID: string };
    const write = (key: string) => there.http.send('PUT', `/v1/kv/${key}?${by(SecretID)}`, 'x');
    // A missing key is 404 only for a token whose policy has arrived.
    await eventually(
      'the token is known',
      async () => (await there.http.send('GET', `/v1/kv/app/a?${by(SecretID)}`)).status === 404,
    );
    expect((await write('app/a')).text.trim()).toBe('true');
    expect((await write('other')).status).toBe(403);

    await here.http.put(`/v1/config?${by(MANAGEMENT)}`, { Kind: 'service-defaults', Name: 'web', Protocol: 'http' });
    const entry = `/v1/config/service-defaults/web?${by(MANAGEMENT)}`;
    await eventually('the entry', async () => (await there.http.send('GET', entry)).text.includes('"http"'));
    await there.http.put(`/v1/acl/policy?${by(MANAGEMENT)}`, { Name: 'from-dc2', Rules: '' });
    expect((await here.http.send('GET', `/v1/acl/policy/name/from-dc2?${by(MANAGEMENT)}`)).status).toBe(200);

    const certificate = (pem: string) => new X509Certificate(pem);
    const issuedBy = await eventually('a certificate of the primary', async () => {
      const { status, text } = await there.http.send('GET', `/v1/agent/connect/ca/leaf/web?${by(MANAGEMENT)}`);
      const { Roots } = await there.http.json<{ Roots: Root[] | null }>(`/v1/connect/ca/roots`);
      const chain = Roots?.flatMap(({ IntermediateCerts }) => IntermediateCerts ?? []) ?? [];
      const leaf = status === 200 && certificate((JSON.parse(text) as { CertPEM: string }).CertPEM);
      return leaf && chain.map(certificate).find(({ publicKey }) => leaf.verify(publicKey));
    });
    const { Roots } = await here.http.json<{ Roots: Root[] }>('/v1/connect/ca/roots');
    expect(issuedBy.verify(certificate(Roots[0]!.RootCert).publicKey)).toBe(true);
  });
});
