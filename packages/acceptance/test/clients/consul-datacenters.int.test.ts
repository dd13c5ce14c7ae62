import { X509Certificate } from 'node:crypto';
import { eventually } from '@tribune/testkit';
import { describeClient } from '../../src/client-program';
import { CONSUL_PROGRAMS, MixedDatacenters } from '../../src/mixed-datacenters';

const MANAGEMENT = '5b3d2a52-8a1c-4d59-9e0a-0d1f6f2b7c11';

interface Root {
  readonly RootCert: string;
  readonly IntermediateCerts: readonly string[] | null;
}

describeClient("Consul's datacenters", CONSUL_PROGRAMS, () => {
  let datacenters: MixedDatacenters | undefined;
  afterEach(() => datacenters?.stop());

  test('follow a primary datacenter of Tribune', async () => {
    const acl = { enabled: true, default_policy: 'deny' };
    const shared = { primary_datacenter: 'dc1', connect: { enabled: true } };
    const tokens = { agent: MANAGEMENT, replication: MANAGEMENT };
    datacenters = await MixedDatacenters.start(
      { ...shared, acl: { ...acl, tokens: { initial_management: MANAGEMENT } } },
      { ...shared, acl: { ...acl, enable_token_replication: true, tokens } },
    );
    const { tribune: here, consul: there } = datacenters;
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
