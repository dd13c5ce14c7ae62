import { createPublicKey, type KeyObject } from 'node:crypto';
import { formatTime, quoteGo } from '@tribune/http-api';
import { TransportSecurity, type Clock, type Random, type Security } from '@tribune/platform';
import type { CertificateContent } from '@tribune/platform/x509';
import {
  agentIdentity,
  authoritySettings,
  gatewayIdentity,
  partitionOfName,
  serviceIdentity,
  trustDomainOf,
  type AuthorityConfiguration,
  type AuthoritySettings,
} from '@tribune/model';
import {
  ApiError,
  invalidArgument,
  type CertificateRequest,
  type IntermediateRequest,
  type IssuedIntermediate,
  type IssuedLeaf,
  type LeafRequest,
} from '@tribune/protocol';
import { hasTenants, namespaceOf, type View } from '@tribune/state-store';
import {
  displayName,
  inPartition,
  isQualified,
  localName,
  NO_NAME,
  qualify,
  tenant,
  tenantOf,
  type StoredName,
} from '@tribune/tenancy';
import { IssuingChains, withIntermediates, type IssuingChain } from './issuing-chain';
import { CLOCK_SKEW_MS, meshCertificate, newSerialNumber } from './mesh-certificate';
import { isRoot } from './root-id';
import { requestedIdentity, type RequestedIdentity } from './requested-identity';
import { coversServerName } from './server-name';
import { SigningLimits } from './signing-limits';
import { storedConfiguration } from './stored-configuration';

export interface SignerOptions {
  readonly datacenter: string;
  /** Until one is stored. */
  readonly initial: AuthorityConfiguration;
}

export interface SignerCollaborators {
  readonly view: View;
  readonly security: Security;
  readonly clock: Clock;
  readonly random: Random;
}

/** Names in one certificate. */
const NAMES_MAX = 100;

/** Signs what others ask for, as the configuration says. */
export class CertificateSigner {
  private readonly chains: IssuingChains;
  private readonly limits: SigningLimits;

  constructor(
    private readonly options: SignerOptions,
    private readonly collaborators: SignerCollaborators,
  ) {
    this.chains = new IssuingChains(collaborators.view);
    this.limits = new SigningLimits(collaborators.clock);
  }

  /** When the authority expires. Unix time in milliseconds; 0 while there is none. */
  get expiryMs(): number {
    return this.chains.get()?.untilMs ?? 0;
  }

  async signLeaf(request: LeafRequest): Promise<IssuedLeaf> {
    this.checkNames(request.dnsNames);
    const chain = this.chain();
    const { leafTtlMs } = this.settings;
    const content = meshCertificate(this.identity(request, chain), leafTtlMs, this.collaborators);
    const issued = await this.sign(content, request.publicKey, chain, request.service);
    const { revision } = this.collaborators.view;
    return { certificate: this.withChain(issued, chain), rootId: chain.root.id, revision };
  }

  /** Throws if the request (PKCS #10, PEM) is for no identity of this datacenter. */
  identityIn(request: string): RequestedIdentity {
    const trustDomain = trustDomainOf(this.chain().root);
    const identity = requestedIdentity(request, {
      datacenter: this.options.datacenter,
      trustDomain,
      hasTenants: hasTenants(this.collaborators.view.tables),
    });
    this.checkNames(identity.dnsNames);
    return identity;
  }

  /** PEM. `name` is the stored name of what is identified. */
  async signIdentity(identity: Omit<RequestedIdentity, 'requirement'>, name: StoredName = NO_NAME): Promise<string> {
    const chain = this.chain();
    const content = meshCertificate(identity, this.settings.leafTtlMs, this.collaborators);
    return this.withChain(await this.sign(content, identity.publicKey, chain, name), chain);
  }

  /** As Consul's `auto_encrypt` does it. PEM. */
  signAgent({ datacenter, node, partition, publicKey, dnsNames, ipAddresses }: CertificateRequest): Promise<string> {
    return this.signIdentity({
      uri: agentIdentity(trustDomainOf(this.chain().root), datacenter, inPartition(tenant(partition).partition, node)),
      publicKey,
      dnsNames: ['localhost', ...dnsNames],
      ipAddresses: ['127.0.0.1', '::1', ...ipAddresses],
    });
  }

  async signIntermediate({ datacenter, publicKey }: IntermediateRequest): Promise<IssuedIntermediate> {
    const { clock, random } = this.collaborators;
    const chain = this.chain();
    const { clusterId } = chain.root;
    const fromMs = clock.wallMs() - CLOCK_SKEW_MS;
    const content = {
      commonName: `${datacenter}.consul.ca.${clusterId.slice(0, 8)}.consul`,
      serialNumber: newSerialNumber(random),
      notBefore: new Date(fromMs),
      notAfter: new Date(fromMs + this.settings.intermediateTtlMs),
      uris: [`spiffe://${trustDomainOf(chain.root)}`],
      isAuthority: true,
      // It issues certificates for services and agents only.
      pathLength: 0,
    };
    const { certificate } = chain.authority;
    const signed = await this.sign(content, publicKey, chain);
    return { clusterId, certificate: isRoot(certificate) ? signed : signed + certificate };
  }

  private get settings(): AuthoritySettings {
    return authoritySettings(storedConfiguration(this.collaborators.view, this.options.initial).configuration.config);
  }

  private sign(
    content: CertificateContent,
    publicKey: string,
    { authority }: IssuingChain,
    name: StoredName = NO_NAME,
  ): Promise<string> {
    const key = keyIn(publicKey);
    const { issue } = require('@tribune/platform/x509') as typeof import('@tribune/platform/x509');
    return this.limits.run(this.settings.rates, () => issue(content, key, authority), qualify(tenantOf(name), ''));
  }

  private withChain(issued: string, chain: IssuingChain): string {
    return withIntermediates(issued, chain, this.collaborators.clock.wallMs());
  }

  /** The tenant becomes a part of the URI, so it must not be text of the caller's choice. */
  private checkTenant(service: StoredName): void {
    const { tables } = this.collaborators.view;
    const tenant = tenantOf(service);
    if (!namespaceOf(tables, tenant) || qualify(tenant, localName(service)) !== service)
      throw invalidArgument('service', `${quoteGo(displayName(service))} is in no existing namespace`);
  }

  private checkNames(dnsNames: readonly string[]): void {
    const { security } = this.collaborators;
    const ownName = security instanceof TransportSecurity ? security.settings.serverName : '';
    if (dnsNames.length > NAMES_MAX) throw invalidArgument('dns_names', `must be ${NAMES_MAX} at most`);
    const forged = dnsNames.find((name) => coversServerName(name, ownName));
    if (forged !== undefined) throw invalidArgument('dns_names', `${forged} is the name of a server`);
  }

  private chain(): IssuingChain {
    const chain = this.chains.get();
    if (!chain) throw new ApiError({ code: 'UNAVAILABLE' }, 'CA is uninitialized and unable to sign certificates yet');
    if (chain.untilMs < this.collaborators.clock.wallMs()) {
      const end = formatTime(chain.untilMs);
      throw new ApiError(
        { code: 'FAILED_PRECONDITION' },
        `the certificate authority has expired: it was valid until ${end}`,
      );
    }
    return chain;
  }

  private identity({ service, dnsNames }: LeafRequest, { root }: IssuingChain) {
    const { datacenter } = this.options;
    const domain = trustDomainOf(root);
    if (isQualified(service)) this.checkTenant(service);
    const uri =
      localName(service) === ''
        ? gatewayIdentity(domain, datacenter, partitionOfName(service))
        : serviceIdentity(domain, datacenter, service);
    return { uri, dnsNames, ipAddresses: [] };
  }
}

function keyIn(publicKey: string): KeyObject {
  try {
    return createPublicKey(publicKey);
  } catch {
    throw invalidArgument('public_key', 'must be a public key in PEM');
  }
}
