import { match, ok, strictEqual } from 'node:assert';
import type { Cluster } from '../cluster';
import { companyAuthority, MockVault, VAULT, VAULT_TOKEN_SECONDS } from '../mock-vault';
import { opensslProblem } from '../years/openssl';
import { restartWith, type Drill } from './drill';

const startVault = async (cluster: Cluster): Promise<MockVault> =>
  new MockVault(cluster, await companyAuthority(cluster));

/** The leader keeps the token of a Vault CA valid, also after a restart. */
export const vaultToken: Drill = {
  cluster: { servers: 1, clientAgents: 0 },
  async run(cluster) {
    const server = cluster.servers[0]!;
    const vault = await startVault(cluster);
    await cluster.json(server, 'PUT /connect/ca/configuration', VAULT);
    await cluster.timeline.sleep(3_000 * VAULT_TOKEN_SECONDS);
    await restartWith(cluster, server);
    await cluster.timeline.sleep(3_000 * VAULT_TOKEN_SECONDS);
    ok(vault.hasValidToken, 'the Vault token has expired');
  },
};

/** One login is enough for changes at every agent, even after a refused root, and the leader keeps its token valid. */
export const vaultLogin: Drill = {
  cluster: { clientAgents: 1 },
  async run(cluster) {
    const vault = new MockVault(cluster, await companyAuthority(cluster, { permittedDomains: ['example'] }));
    const AuthMethod = { Type: 'approle', Params: { role_id: 'servers', secret_id: 'for-one-use' } };
    const withTtl = (LeafCertTTL: string) => ({
      ...VAULT,
      Config: { ...VAULT.Config, Token: '', AuthMethod, LeafCertTTL },
    });
    const refusal = await cluster.ask(cluster.clientAgents[0]!, 'PUT /connect/ca/configuration', withTtl('72h'));
    match(refusal.text, /must permit the DNS name localhost/);
    vault.issuer = await companyAuthority(cluster, { permittedDomains: ['localhost'] });
    for (const [at, agent] of [...cluster.servers, ...cluster.clientAgents].entries()) {
      await cluster.json(agent, 'PUT /connect/ca/configuration', withTtl(`${60 + at}h`));
      ok((await cluster.ask(agent, 'GET /connect/ca/configuration')).text.includes(`"${60 + at}h"`));
    }
    await cluster.timeline.sleep(2_000 * VAULT_TOKEN_SECONDS);
    ok(vault.hasValidToken, 'the Vault token has expired');
    strictEqual(vault.loginsLeft, 0);
  },
};

/**
 * After each change of the CA's provider, a new certificate is also valid for proxies that know only the previous root.
 * A change that fails after its trial is undone.
 */
export const providerChanges: Drill = {
  cluster: { servers: 1, clientAgents: 0 },
  async run(cluster) {
    const server = cluster.servers[0]!;
    const activeRoot = async (): Promise<string> => {
      type Roots = { Roots: { Active: boolean; RootCert: string }[] };
      const { Roots } = await cluster.json<Roots>(server, 'GET /connect/ca/roots');
      return Roots.find(({ Active }) => Active)!.RootCert;
    };
    const vault = await startVault(cluster);
    const provider = async () => (await cluster.json<typeof VAULT>(server, 'GET /connect/ca/configuration')).Provider;
    vault.signaturesLeft = 1;
    match((await cluster.ask(server, 'PUT /connect/ca/configuration', VAULT)).text, /previous configuration stays/);
    strictEqual(await provider(), 'consul');
    vault.signaturesLeft = Infinity;
    for (const { Provider, Config } of [VAULT, { Provider: 'consul', Config: {} }]) {
      const previous = await activeRoot();
      await cluster.json(server, 'PUT /connect/ca/configuration', { Provider, Config });
      const { CertPEM } = await cluster.json<{ CertPEM: string }>(server, `GET /agent/connect/ca/leaf/of-${Provider}`);
      for (const root of [previous, await activeRoot()])
        strictEqual(opensslProblem(CertPEM, root, cluster.wallMs), undefined);
    }
  },
};
