import { randomUUID, X509Certificate } from 'node:crypto';
import { join } from 'node:path';
import { subjectKeyIdOf } from '@tribune/formats/x509';
import { certificatesIn } from '@tribune/platform';
import { opensslProblem } from '@tribune/simulator/real-agents';
import { AgentProcess, eventually, ProcessCluster, TOKENS, TRIBUNE, UNVARIED } from '@tribune/testkit';
import { describeClient, run } from '../../src/client-program';
import { BESIDE_CONSUL, CONSUL_PROGRAMS, consulSecondaryOf, knowEachOther } from '../../src/beside-consul';
import { RealVault, VAULT_ROOT_TOKEN } from '../../src/real-vault';

interface Root {
  readonly Active: boolean;
  readonly Name: string;
  readonly RootCert: string;
  readonly SigningKeyID: string;
}

const CONFIGURATION = '/v1/connect/ca/configuration';
const MANAGEMENT = TOKENS.operator;
const OPERATOR = { 'X-Consul-Token': MANAGEMENT };
const FEDERATED = { primary_datacenter: 'dc1', connect: { enabled: true } };

const activeRoot = async ({ http }: AgentProcess): Promise<Root> =>
  (await http.json<{ Roots: Root[] }>('/v1/connect/ca/roots?consistent')).Roots.find(({ Active }) => Active)!;

const newLeaf = async ({ http }: AgentProcess): Promise<string> =>
  (await http.json<{ CertPEM: string }>(`/v1/agent/connect/ca/leaf/${randomUUID()}`, OPERATOR)).CertPEM;

const configure = ({ http }: AgentProcess, Config: object, Provider = 'vault'): Promise<string> =>
  http.put(CONFIGURATION, { Provider, Config }, OPERATOR);

/** Waits for a certificate that OpenSSL accepts with each of these roots alone, now and in its last second. */
const validLeaf = (agent: AgentProcess, ...roots: readonly string[]): Promise<string> =>
  eventually('a valid certificate', async () => {
    const chain = await newLeaf(agent);
    for (const atMs of [Date.now(), Date.parse(new X509Certificate(chain).validTo) - 1_000])
      for (const root of roots) expect(opensslProblem(chain, root, atMs)).toBeUndefined();
    return chain;
  });

describeClient('Vault as certificate authority', ['vault', 'micromamba'], () => {
  let vault: RealVault;
  beforeAll(() => (vault = new RealVault()).start());
  afterAll(() => vault.stop());

  describe('of three servers', () => {
    let cluster: ProcessCluster;
    let server: AgentProcess;
    let client: AgentProcess;
    let fromFiles: object;
    let firstRoot: string;

    beforeAll(async () => {
      firstRoot = await vault.root('first');
      const AuthMethod = { Type: 'approle', Params: await vault.appRoleFiles('first') };
      fromFiles = { Address: vault.tlsAddress, CAPath: vault.caPath, RootPKIPath: 'first', AuthMethod };
      const connect = { enabled: true, ca_provider: 'vault', ca_config: fromFiles };
      cluster = await ProcessCluster.start({
        ...UNVARIED,
        clientAgents: 1,
        hasTls: false,
        hasTenants: false,
        settings: { connect },
      });
      [server, client] = [cluster.servers[0]!, cluster.clientAgents[0]!];
      await validLeaf(client, firstRoot);
    });
    afterAll(() => cluster?.dispose());

    const migrateCheck = (agent: AgentProcess): Promise<string> => {
      const environment = { CONSUL_HTTP_ADDR: `127.0.0.1:${agent.ports.http}`, CONSUL_HTTP_TOKEN: MANAGEMENT };
      const words = ['migrate', 'check', '-user=root', join(agent.folder, 'agent.json')];
      return run(process.execPath, [TRIBUNE, ...words], { environment });
    };

    test('CAPath and an AppRole login from files work, also for migrate check', async () => {
      await configure(client, { ...fromFiles, LeafCertTTL: '71h' });
      await validLeaf(client, firstRoot);
      expect(await migrateCheck(server)).toContain('Ready to migrate');
    });

    test('a secret ID for one use survives migrate check, and is enough for set-config at any agent', async () => {
      try {
        for (const agent of [...cluster.servers, client]) {
          await configure(agent, fromFiles);
          await vault.appRoleFiles('first', { secret_id_num_uses: 1 });
          expect(await migrateCheck(server)).toMatch(/could use up the AppRole's secret ID[^]*Ready to migrate/);
          await configure(agent, { ...fromFiles, LeafCertTTL: '70h' });
          await validLeaf(agent, firstRoot);
        }
      } finally {
        await vault.appRoleFiles('first', { secret_id_num_uses: 0 });
      }
    });

    test('a server logs in again when its token was revoked', async () => {
      await configure(server, { ...fromFiles, LeafCertTTL: '69h' });
      await vault.ask('sys/leases/revoke-prefix/auth/approle/login', { sync: true });
      await configure(server, fromFiles);
    });

    test('migrate check on a server is blocked by a token that may not sign', async () => {
      await vault.root('revoked');
      await configure(client, await vault.configOf('revoked'));
      await vault.ask('sys/policies/acl/revoked', { policy: '# none' });
      await expect(migrateCheck(server)).rejects.toThrow(/vault would issue no certificates: .*403[^]*Not ready/);
      expect(await migrateCheck(client)).toContain('vault was not tried');
    });

    test('the root moves to a new engine and back, and each is trusted by who knows only the one before', async () => {
      await configure(server, {}, 'consul');
      const own = await activeRoot(server);
      const Config = {
        Address: vault.address,
        Token: VAULT_ROOT_TOKEN,
        RootPKIPath: 'new',
        IntermediatePKIPath: 'unused',
      };
      await configure(server, Config);
      const theirs = await activeRoot(server);
      const [, signing] = certificatesIn(await validLeaf(client, own.RootCert, theirs.RootCert));
      expect(theirs).toMatchObject({ Name: 'Vault CA Primary Cert', SigningKeyID: subjectKeyIdOf(signing!) });
      expect(await server.http.json(CONFIGURATION, OPERATOR)).toMatchObject({
        Config: { ...Config, Token: '<hidden>' },
      });
      await configure(server, {}, 'consul');
      await validLeaf(client, theirs.RootCert, (await activeRoot(server)).RootCert);
    });

    test('set-config follows a rotation inside Vault', async () => {
      const former = await vault.root('rotated');
      const config = await vault.configOf('rotated');
      await configure(server, config);
      const next = await vault.rotate('rotated');
      await configure(server, config);
      expect((await activeRoot(server)).RootCert.trim()).toBe(next);
      await validLeaf(client, former, next);
    });

    test('no certificate outlives a root that ends tomorrow', async () => {
      const root = await vault.root('short', { ttl: '24h', permitted_uri_domains: '.consul' });
      await configure(client, await vault.configOf('short'));
      await validLeaf(client, root);
    });

    test.each<[string, object, () => Promise<object> | object]>([
      ['lookup-self.*403', {}, () => ({ Token: 'unknown' })],
      ['sign-intermediate.*403', {}, async () => ({ Token: (await vault.configOf('default')).Token })],
      ['path length 0.*at least 1', { max_path_length: 0 }, () => ({})],
      ['must permit the URI domain', { permitted_uri_domains: 'example.com' }, () => ({})],
      ['must permit the URI domain', { permitted_uri_domains: 'consul' }, () => ({})],
      ['must permit the URI domain', { excluded_uri_domains: '.consul' }, () => ({})],
      ['"aws" is not supported', {}, () => ({ Token: '', AuthMethod: { Type: 'aws' } })],
      [
        'must be in /run/secrets/vault',
        {},
        async () => ({ Token: '', AuthMethod: { Type: 'approle', Params: await vault.appRoleFiles('other') } }),
      ],
    ])('nothing changes after the error /%s/ with the root %j', async (error, content, settings) => {
      const state = () => Promise.all([activeRoot(server), server.http.json(CONFIGURATION, OPERATOR)]);
      const [before, engine] = [await state(), randomUUID()];
      await vault.root(engine, content);
      const refused = configure(server, { ...(await vault.configOf(engine)), ...(await settings()) });
      await expect(refused).rejects.toThrow(new RegExp(`500 error configuring provider: .*${error}`));
      expect(await state()).toEqual(before);
    });
  });

  /** Each root has no more path length than Consul needs. */
  function servesSecondary(datacenters: () => readonly AgentProcess[]): void {
    test.each(['a root', 'an intermediate and its root', 'only an intermediate'])('the engine has %s', async (kind) => {
      const company = randomUUID();
      const root = await vault.root(company, { max_path_length: kind === 'a root' ? 1 : 2 });
      const engine = kind === 'a root' ? company : randomUUID();
      if (engine !== company) await vault.intermediate(engine, company, kind === 'only an intermediate' ? '' : root);
      await configure(datacenters()[0]!, await vault.configOf(engine));
      const { RootCert } = await activeRoot(datacenters()[0]!);
      for (const server of datacenters()) await validLeaf(server, RootCert + root);
    });
  }

  describe('with a secondary datacenter', () => {
    const servers: AgentProcess[] = [];
    beforeAll(async () => {
      for (const datacenter of ['dc1', 'dc2']) {
        const retry_join_wan = servers.map(({ ports }) => `127.0.0.1:${ports.serf_wan}`);
        const settings = { ...FEDERATED, datacenter, server: true, bootstrap_expect: 1, retry_join_wan };
        servers.push(await AgentProcess.create(datacenter, settings));
        await validLeaf(await servers.at(-1)!.start().ready());
      }
    });
    afterAll(() => Promise.all(servers.map((server) => server.dispose())));

    servesSecondary(() => servers);

    test('a RootCert that cannot sign for it is refused', async () => {
      await vault.root('exported');
      const content = { common_name: 'last', key_type: 'ec', max_path_length: 0 };
      const { certificate, private_key } = await vault.ask('exported/root/generate/exported', content);
      const refused = configure(servers[0]!, { RootCert: certificate, PrivateKey: private_key }, 'consul');
      await expect(refused).rejects.toThrow('cannot sign for secondary datacenters');
    });
  });

  describeClient('with a secondary datacenter of Consul', CONSUL_PROGRAMS, () => {
    let tribune: ProcessCluster;
    let consul: ProcessCluster;
    beforeAll(async () => {
      tribune = await ProcessCluster.start({ ...BESIDE_CONSUL, hasAcls: false, settings: FEDERATED });
      consul = await ProcessCluster.start(await consulSecondaryOf(tribune, FEDERATED));
      await knowEachOther(tribune, consul);
      await validLeaf(consul.servers[0]!);
    });
    afterAll(() => Promise.all([tribune?.dispose(), consul?.dispose()]));

    servesSecondary(() => [tribune.servers[0]!, consul.servers[0]!]);
  });
});
