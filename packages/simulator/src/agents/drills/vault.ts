import { ok } from 'node:assert';
import type * as Http from 'node:http';
import { text } from 'node:stream/consumers';
import type * as X509 from '@tribune/platform/x509';
import type { Cluster } from '../cluster';
import { DAY_MS, restartWith, type Drill } from './drill';

const PORT = 8200;
const TOKEN_SECONDS = 30;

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
    const Address = `http://${cluster.applications.machine.address}:${PORT}`;
    const Config = { Address, Token: 'renewable', RootPKIPath: 'root', IntermediatePKIPath: 'intermediate' };
    await cluster.json(server, 'PUT /connect/ca/configuration', { Provider: 'vault', Config });
    await cluster.timeline.sleep(3_000 * TOKEN_SECONDS);
    await restartWith(cluster, server);
    await cluster.timeline.sleep(3_000 * TOKEN_SECONDS);
    ok(isValid(), 'the Vault token has expired');
  },
};
