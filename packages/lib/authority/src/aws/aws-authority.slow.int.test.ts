import { X509Certificate } from 'node:crypto';
import { createServer, type Server } from 'node:http';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { issue, newPrivateKey, readRequest, selfSign } from '@tribune/formats/x509';
import { readLimited, systemClock, systemRandom } from '@tribune/platform';
import { createAuthority } from '../root';
import { tryAuthority } from '../trial';

const CLUSTER = '11111111-2222-3333-4444-555555555555';
const ARN = 'arn:aws:acm-pca:eu-west-1:123456789012:certificate-authority/abc';
const ports = { clock: systemClock, random: systemRandom };
type Members = Record<string, any>;

const checkAws = (config: Members, mayCreate = true) =>
  tryAuthority({ provider: 'aws-pca', config }, CLUSTER, { ...ports, mayCreate });

async function awsAuthority(config: Members): Promise<{ root: string; certificate: string }> {
  const { root, authority } = await createAuthority({ provider: 'aws-pca', config, generation: 0 }, CLUSTER, ports);
  return { root: root.certificate, certificate: authority.certificate };
}

/** Answers as the API reference of AWS Private CA says. */
class PrivateCa {
  readonly seen: string[] = [];
  private readonly key = newPrivateKey();
  private authority: Members | undefined;
  private root = '';
  private issued = '';
  private polls = 0;
  template = '';
  readonly failures: [number, object][] = [];

  async exist({ pathLength, UsageMode }: Members = {}): Promise<void> {
    this.root = await selfSign({ ...VALID, commonName: 'theirs', isAuthority: true, pathLength }, this.key);
    this.describe('ACTIVE', { SigningAlgorithm: 'SHA256WITHECDSA' });
    this.authority!['UsageMode'] = UsageMode;
  }

  private describe(Status: string, CertificateAuthorityConfiguration: Members): void {
    this.authority = { Arn: ARN, Type: 'ROOT', Status, CertificateAuthorityConfiguration };
  }

  async answer(operation: string, given: Members): Promise<[number, object]> {
    this.seen.push(operation);
    if (this.failures.length > 0) return this.failures.shift()!;
    switch (operation) {
      case 'ListCertificateAuthorities':
        return [200, { CertificateAuthorities: this.authority ? [this.authority] : [] }];
      case 'CreateCertificateAuthority':
        this.describe('PENDING_CERTIFICATE', given['CertificateAuthorityConfiguration']);
        return [200, { CertificateAuthorityArn: ARN }];
      case 'DescribeCertificateAuthority':
        return [200, { CertificateAuthority: this.authority }];
      case 'GetCertificateAuthorityCsr':
        return [200, { Csr: 'of the root' }];
      case 'ImportCertificateAuthorityCertificate':
        this.root = Buffer.from(given['Certificate'], 'base64').toString();
        this.authority!['Status'] = 'ACTIVE';
        return [200, {}];
      case 'GetCertificateAuthorityCertificate':
        return [200, { Certificate: this.root }];
      case 'IssueCertificate':
        this.issued = await this.sign(given);
        this.polls = 0;
        return [200, { CertificateArn: `${ARN}/certificate/1` }];
      case 'GetCertificate':
        if (this.polls++ === 0) return [400, { __type: 'RequestInProgressException' }];
        return [200, { Certificate: this.issued }];
      default:
        return [400, { __type: 'UnknownOperationException' }];
    }
  }

  private async sign({ Csr, TemplateArn, Validity }: Members): Promise<string> {
    this.template = TemplateArn;
    if (TemplateArn.endsWith('RootCACertificate/V1'))
      return selfSign({ ...VALID, commonName: 'new', isAuthority: true }, this.key);
    const { publicKey, uris } = readRequest(Buffer.from(Csr, 'base64').toString());
    const notAfter = new Date(Date.now() + Validity.Value * 86_400_000);
    const content = { ...VALID, notAfter, commonName: 'intermediate', uris, isAuthority: true };
    return issue(content, publicKey, { certificate: this.root, privateKey: this.key });
  }
}

const VALID = { serialNumber: '01', notBefore: new Date(0), notAfter: new Date(Date.now() + 100 * 86_400_000) };

describe('a private authority of AWS', () => {
  let server: Server;
  let aws: PrivateCa;
  const before = { ...process.env };
  beforeEach(async () => {
    aws = new PrivateCa();
    server = createServer(async (request, response) => {
      const body = JSON.parse((await readLimited(request, 100_000)).toString()) as Members;
      const operation = String(request.headers['x-amz-target']).replace('ACMPrivateCA.', '');
      const [status, answer] = await aws.answer(operation, body);
      response.writeHead(status).end(JSON.stringify(answer));
    }).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    Object.assign(process.env, {
      AWS_ENDPOINT_URL_ACM_PCA: endpoint,
      AWS_ACCESS_KEY_ID: 'a',
      AWS_SECRET_ACCESS_KEY: 'b',
    });
  });
  afterEach(() => {
    process.env = { ...before };
    server.close();
  });

  it('that exists signs the certificate of the servers, not for longer than its own', async () => {
    await aws.exist();
    const config = { ExistingARN: ARN };
    await checkAws(config);
    const { root, certificate } = await awsAuthority(config);
    const [own, parent] = [new X509Certificate(certificate), new X509Certificate(root)];
    expect([parent.subject, own.checkIssued(parent), own.ca]).toEqual(['CN=theirs', true, true]);
    expect(own.subjectAltName).toBe(`URI:spiffe://${CLUSTER}.consul`);
    expect(Date.parse(own.validTo)).toBeLessThan(Date.parse(parent.validTo));
    expect(aws.seen).not.toContain('CreateCertificateAuthority');
  });

  it.each([
    [{ UsageMode: 'SHORT_LIVED_CERTIFICATE' }, 'its UsageMode is SHORT_LIVED_CERTIFICATE'],
    [{ pathLength: 0 }, 'has the path length 0'],
  ])('with %j cannot sign an intermediate CA', async (properties, cause) => {
    await aws.exist(properties);
    await expect(checkAws({ ExistingARN: ARN })).rejects.toThrow(cause);
  });

  it.each([
    [undefined, 3],
    [2, 1],
  ])('with the path length %s is asked for the path length %s', async (pathLength, below) => {
    await aws.exist({ pathLength });
    await awsAuthority({ ExistingARN: ARN });
    expect(aws.template).toContain(`SubordinateCACertificate_PathLen${below}/`);
  });

  it('is asked again after throttling and server errors', async () => {
    await aws.exist();
    aws.failures.push([400, { __type: 'ThrottlingException' }], [503, {}]);
    await checkAws({ ExistingARN: ARN });
    expect(aws.seen.filter((one) => one === 'DescribeCertificateAuthority')).toHaveLength(3);
  });

  it('is created once', async () => {
    await expect(checkAws({}, false)).rejects.toThrow('set ExistingARN');
    const { root } = await awsAuthority({});
    expect((await awsAuthority({})).root).toBe(root);
    expect(aws.seen.filter((one) => one === 'CreateCertificateAuthority')).toHaveLength(1);
  });

  it.each([
    [{ ExistingARN: 'arn:aws:acm-pca:evil.example/:1:certificate-authority/x' }, 'ExistingARN is not that'],
    [{ PrivateKeyBits: 384 }, 'only supports P256'],
  ])('%j is refused', async (config, reason) => {
    await expect(awsAuthority(config)).rejects.toThrow(reason);
  });
});
