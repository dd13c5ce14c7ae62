import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { newPrivateKey, tlsDefaults, type TlsSettings } from '@tribune/platform';
import type { CertificateContent, Issuer } from '../x509/content';
import { issue, selfSign } from '../x509/issue';

const DAY_MS = 86_400_000;

const valid = (subject: string): CertificateContent => ({
  commonName: subject,
  serialNumber: `01${randomBytes(8).toString('hex')}`,
  notBefore: new Date(Date.now() - DAY_MS),
  notAfter: new Date(Date.now() + DAY_MS),
});

/** A certificate authority in a temporary folder, and certificates of it. */
export class TestAuthority {
  readonly folder = mkdtempSync(join(tmpdir(), 'tribune-tls-'));
  readonly caFile = join(this.folder, 'ca.pem');

  private constructor(readonly issuer: Issuer) {
    writeFileSync(this.caFile, issuer.certificate);
  }

  static async create(): Promise<TestAuthority> {
    const privateKey = newPrivateKey();
    const certificate = await selfSign(
      {
        ...valid(`Test CA ${randomBytes(4).toString('hex')}`),
        notAfter: new Date(Date.now() + 365 * DAY_MS),
        isAuthority: true,
      },
      privateKey,
    );
    return new TestAuthority({ certificate, privateKey });
  }

  /** An authority below this one, whose `caFile` has only its own certificate. */
  async intermediate(changed: Partial<CertificateContent> = {}): Promise<TestAuthority> {
    const privateKey = newPrivateKey();
    const content = { ...valid(`Test issuer ${randomBytes(4).toString('hex')}`), isAuthority: true, ...changed };
    return new TestAuthority({ certificate: await issue(content, privateKey, this.issuer), privateKey });
  }

  /** The settings for an agent with a certificate for `name`, `localhost` and 127.0.0.1. */
  async settings(name: string, changed: Partial<CertificateContent> = {}): Promise<TlsSettings> {
    await this.write(name, changed);
    return { ...tlsDefaults, caFile: this.caFile, certFile: this.certFile(name), keyFile: this.keyFile(name) };
  }

  /** A new certificate in the same files. */
  async write(name: string, changed: Partial<CertificateContent> = {}): Promise<void> {
    const privateKey = newPrivateKey();
    const content: CertificateContent = {
      ...valid(name),
      dnsNames: [name, 'localhost'],
      ipAddresses: ['127.0.0.1'],
      usages: ['serverAuth', 'clientAuth'],
      ...changed,
    };
    writeFileSync(this.certFile(name), await issue(content, privateKey, this.issuer));
    writeFileSync(this.keyFile(name), privateKey);
  }

  certFile(name: string): string {
    return join(this.folder, `${name}.pem`);
  }

  keyFile(name: string): string {
    return join(this.folder, `${name}-key.pem`);
  }

  remove(): void {
    rmSync(this.folder, { recursive: true });
  }
}
