import { ok } from 'node:assert';
import { X509Certificate } from 'node:crypto';
import type * as Http from 'node:http';
import { text } from 'node:stream/consumers';
import { certificatesIn } from '@tribune/platform';
import type * as X509 from '@tribune/platform/x509';
import type { Cluster } from '../cluster';
import { APPLICATIONS_ADDRESS } from '../settings';
import { DAY_MS, restartWith, type Drill } from './drill';

const PORT = 8200;
const TOKEN_SECONDS = 30;
const VAULT = {
  Provider: 'vault',
  Config: {
    Address: `http://${APPLICATIONS_ADDRESS}:${PORT}`,
    Token: 'renewable',
    RootPKIPath: 'root',
    IntermediatePKIPath: 'intermediate',
  },
};

/** Starts a mock of Vault with one renewable token. Returns a function that tells whether the token is still valid. */
async function startVault({ applications, timeline, wallMs }: Cluster): Promise<() => boolean> {
  const { issue, newPrivateKey, readRequest, selfSign } = applications.require<typeof X509>('@tribune/platform/x509');
  const validity = { notBefore: new Date(wallMs - DAY_MS), notAfter: new Date(wallMs + 365 * DAY_MS) };
  const content = { ...validity, commonName: 'root', serialNumber: '01', isAuthority: true };
  const privateKey = newPrivateKey();
  const root = { privateKey, certificate: await selfSign(content, privateKey) };
  let renewedMs = timeline.nowMs;
  const isValid = (): boolean => timeline.nowMs - renewedMs < TOKEN_SECONDS * 1_000;
  const responseTo = async (path: string, body: string): Promise<object> => {
    if (path.endsWith('/lookup-self')) return { data: { renewable: true } };
    if (path.endsWith('/ca_chain')) return { data: { certificate: root.certificate } };
    if (path.endsWith('/renew-self')) {
      if (isValid()) renewedMs = timeline.nowMs;
      return { auth: { lease_duration: TOKEN_SECONDS } };
    }
    const { publicKey } = readRequest((JSON.parse(body) as { csr: string }).csr);
    return { data: { certificate: await issue({ ...content, commonName: 'intermediate' }, publicKey, root) } };
  };
  const respond = async (request: Http.IncomingMessage, response: Http.ServerResponse): Promise<unknown> =>
    response.end(JSON.stringify(await responseTo(request.url!, await text(request))));
  const server = applications.require<typeof Http>('node:http').createServer({});
  server.on('request', (request, response) => void respond(request, response)).listen({ port: PORT });
  return isValid;
}

/** The leader keeps the token of a Vault CA valid, also after a restart. */
export const vaultToken: Drill = {
  cluster: { servers: 1, clientAgents: 0 },
  async run(cluster) {
    const server = cluster.servers[0]!;
    const isValid = await startVault(cluster);
    await cluster.json(server, 'PUT /connect/ca/configuration', VAULT);
    await cluster.timeline.sleep(3_000 * TOKEN_SECONDS);
    await restartWith(cluster, server);
    await cluster.timeline.sleep(3_000 * TOKEN_SECONDS);
    ok(isValid(), 'the Vault token has expired');
  },
};

function leadsTo(root: X509Certificate, certificate: X509Certificate, chain: readonly X509Certificate[]): boolean {
  const others = chain.filter((one) => one !== certificate);
  return (
    certificate.verify(root.publicKey) ||
    others.some((issuer) => certificate.verify(issuer.publicKey) && leadsTo(root, issuer, others))
  );
}

/** After each change of the CA's provider, a new certificate is also valid for proxies that know only the previous root. */
export const providerChanges: Drill = {
  cluster: { servers: 1, clientAgents: 0 },
  async run(cluster) {
    const server = cluster.servers[0]!;
    const activeRoot = async (): Promise<X509Certificate> => {
      type Roots = { Roots: { Active: boolean; RootCert: string }[] };
      const { Roots } = await cluster.json<Roots>(server, 'GET /connect/ca/roots');
      return new X509Certificate(Roots.find(({ Active }) => Active)!.RootCert);
    };
    await startVault(cluster);
    for (const { Provider, Config } of [VAULT, { Provider: 'consul', Config: {} }]) {
      const previous = await activeRoot();
      await cluster.json(server, 'PUT /connect/ca/configuration', { Provider, Config });
      const { CertPEM } = await cluster.json<{ CertPEM: string }>(server, `GET /agent/connect/ca/leaf/of-${Provider}`);
      const chain = certificatesIn(CertPEM).map((pem) => new X509Certificate(pem));
      for (const root of [previous, await activeRoot()])
        ok(leadsTo(root, chain[0]!, chain), `a certificate of ${Provider} does not lead to ${root.subject}`);
    }
  },
};
