import type { Issuer } from '@tribune/formats/x509';
import { newPrivateKey } from '@tribune/platform';
import {
  CERTIFICATE_ROOT,
  SIGNING_AUTHORITY,
  serviceIdentity,
  type CertificateRoot,
  type SigningAuthority,
} from '@tribune/model';
import type {
  AuthorityApi,
  GivenConfiguration,
  IntermediateRequest,
  IssuedIntermediate,
  IssuedLeaf,
  LeafRequest,
  ShownConfiguration,
} from '@tribune/protocol';
import { unscoped } from '@tribune/tenancy';
import type { LocalState } from './local-state/local-state';

const CLUSTER_ID = '11111111-2222-3333-4444-555555555555';

/** Issues certificates for the services of a {@link LocalState}, where its roots are stored. */
export class LocalAuthority implements AuthorityApi {
  readonly requests: (LeafRequest & { readonly token: string })[] = [];
  /** The next requests are refused with this error. */
  refusal: Error | undefined;
  /** Certificates that are being signed, which takes real time. */
  issuing = 0;
  private configured: ShownConfiguration = {
    ...{ provider: 'consul', config: { LeafCertTTL: '72h' }, forceWithoutCrossSigning: false },
    ...{ createIndex: 1, modifyIndex: 1 },
  };
  private root = '';
  private issuer: Issuer | undefined;

  constructor(
    private readonly state: LocalState,
    private readonly wallMs: () => number,
  ) {}

  /** Makes a new root the active one. */
  async rotate(): Promise<void> {
    const { selfSign } = require('@tribune/formats/x509') as typeof import('@tribune/formats/x509');
    const previous = this.root;
    this.root = `root-${Number(previous.slice(5)) + 1}`;
    const privateKey = newPrivateKey();
    const content = { ...this.validFor(86_400_000 * 365), commonName: this.root, isAuthority: true };
    this.issuer = { privateKey, certificate: await selfSign(content, privateKey) };
    if (previous !== '') this.show(previous, false);
    this.show(this.root, true);
  }

  async signRequest(request: string): Promise<string> {
    if (this.refusal) throw this.refusal;
    return `signed: ${request}`;
  }

  /** With the authority in the state. */
  async signIntermediate({ datacenter, publicKey }: IntermediateRequest): Promise<IssuedIntermediate> {
    const row = this.state.view.tables.entries.get(SIGNING_AUTHORITY.kind, SIGNING_AUTHORITY.name)!;
    const authority = JSON.parse(row.value) as SigningAuthority;
    const { issue } = require('@tribune/formats/x509') as typeof import('@tribune/formats/x509');
    const content = { ...this.validFor(86_400_000 * 365), commonName: datacenter, isAuthority: true };
    return { clusterId: authority.clusterId, certificate: await issue(content, publicKey, authority) };
  }

  async configuration(): Promise<ShownConfiguration> {
    return this.configured;
  }

  async configure(given: GivenConfiguration): Promise<void> {
    if (this.refusal) throw this.refusal;
    this.configured = { ...given, createIndex: 1, modifyIndex: this.configured.modifyIndex + 1 };
  }

  async signLeaf(request: LeafRequest, token: string): Promise<IssuedLeaf> {
    this.requests.push({ ...request, token });
    if (this.refusal) throw this.refusal;
    const { issue } = require('@tribune/formats/x509') as typeof import('@tribune/formats/x509');
    const uris = [serviceIdentity(`${CLUSTER_ID}.consul`, 'dc1', request.service)];
    const content = { ...this.validFor(72 * 3_600_000), uris };
    this.issuing++;
    const certificate = await issue(content, request.publicKey, this.issuer!);
    this.issuing--;
    return { certificate, rootId: this.root, revision: this.state.view.revision };
  }

  private show(id: string, isActive: boolean): void {
    const root: Partial<CertificateRoot> = {
      id,
      clusterId: CLUSTER_ID,
      isActive,
      certificate: this.issuer!.certificate,
    };
    this.state.apply({ type: 'entry-set', kind: CERTIFICATE_ROOT, name: unscoped(id), value: JSON.stringify(root) });
  }

  private validFor(ttlMs: number) {
    const nowMs = this.wallMs();
    return { serialNumber: '01', notBefore: new Date(nowMs), notAfter: new Date(nowMs + ttlMs) };
  }
}
