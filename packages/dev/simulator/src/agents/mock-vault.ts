import type * as Http from 'node:http';
import { text } from 'node:stream/consumers';
import type * as X509 from '@tribune/formats/x509';
import type { Cluster } from './cluster';
import { APPLICATIONS_ADDRESS } from './settings';

const PORT = 8200;
const YEAR_MS = 365 * 86_400_000;
const BACKDATED_MS = 30_000;
export const VAULT_TOKEN_SECONDS = 30;

export const VAULT = {
  Provider: 'vault',
  Config: {
    Address: `http://${APPLICATIONS_ADDRESS}:${PORT}`,
    Token: 'renewable',
    RootPKIPath: 'root',
    IntermediatePKIPath: 'intermediate',
  },
};

export const x509Of = ({ applications }: Cluster): typeof X509 =>
  applications.require<typeof X509>(require.resolve('@tribune/formats/x509'));

/** Creates a CA of the company that has six years behind it and four ahead. An intermediate comes with its chain. */
export async function companyAuthority(
  cluster: Cluster,
  {
    issuer,
    ...limits
  }: { readonly issuer?: X509.Issuer } & Pick<X509.CertificateContent, 'pathLength' | 'permittedDomains'> = {},
): Promise<X509.Issuer> {
  const { issue, newPrivateKey, selfSign } = x509Of(cluster);
  const { wallMs, timeline } = cluster;
  const privateKey = newPrivateKey();
  const validity = { notBefore: new Date(wallMs - 6 * YEAR_MS), notAfter: new Date(wallMs + 4 * YEAR_MS) };
  const content = {
    ...validity,
    commonName: timeline.random.uuid(),
    serialNumber: '01',
    isAuthority: true,
    ...limits,
  };
  if (!issuer) return { privateKey, certificate: await selfSign(content, privateKey) };
  return { privateKey, certificate: (await issue(content, privateKey, issuer)) + issuer.certificate };
}

interface SigningRequest {
  readonly csr: string;
  readonly common_name: string;
  readonly uri_sans: string;
  readonly ttl: string;
  readonly max_path_length?: number;
}

/** A Vault with one PKI engine and one renewable token, on the applications' machine. */
export class MockVault {
  /** After so many, its engine fails, while the token can still be renewed. */
  signaturesLeft = Infinity;
  /** Its AppRole's secret ID allows this many. */
  loginsLeft = 1;
  private renewedMs: number;

  constructor(
    private readonly cluster: Cluster,
    public issuer: X509.Issuer,
  ) {
    this.renewedMs = cluster.timeline.nowMs;
    const server = cluster.applications.require<typeof Http>('node:http').createServer({});
    server.on('request', (request, response) => void this.respond(request, response)).listen({ port: PORT });
  }

  get hasValidToken(): boolean {
    return this.cluster.timeline.nowMs - this.renewedMs < VAULT_TOKEN_SECONDS * 1_000;
  }

  private async respond(request: Http.IncomingMessage, response: Http.ServerResponse): Promise<void> {
    const body = await this.responseTo(request.url!, await text(request));
    response.writeHead(body ? 200 : 500).end(JSON.stringify(body ?? {}));
  }

  private async responseTo(path: string, body: string): Promise<object | undefined> {
    if (path.endsWith('/login'))
      return this.loginsLeft-- > 0 ? { auth: { client_token: 'own', renewable: true } } : undefined;
    if (path.endsWith('/lookup-self')) return { data: { renewable: true } };
    if (path.endsWith('/renew-self')) {
      if (this.hasValidToken) this.renewedMs = this.cluster.timeline.nowMs;
      return { auth: { lease_duration: VAULT_TOKEN_SECONDS } };
    }
    if (this.signaturesLeft === 0) return undefined;
    if (path.endsWith('/ca_chain')) return { data: { certificate: this.issuer.certificate } };
    this.signaturesLeft--;
    return { data: { certificate: await this.sign(JSON.parse(body) as SigningRequest) } };
  }

  private sign({ csr, common_name, uri_sans, ttl, max_path_length }: SigningRequest): Promise<string> {
    const { issue, readRequest } = x509Of(this.cluster);
    const { wallMs } = this.cluster;
    const content = {
      commonName: common_name,
      uris: [uri_sans],
      serialNumber: '02',
      notBefore: new Date(wallMs - BACKDATED_MS),
      notAfter: new Date(wallMs + parseInt(ttl, 10) * 1_000),
      isAuthority: true,
      pathLength: max_path_length,
    };
    return issue(content, readRequest(csr).publicKey, this.issuer);
  }
}
