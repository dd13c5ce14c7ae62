import type { CertificateContent } from '@tribune/formats/x509';
import { formatTime, quoteGo } from '@tribune/http-api';
import { messageOf, TransportSecurity, type Clock, type Logger, type Random, type Security } from '@tribune/platform';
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
import { CLOCK_SKEW_MS, LOOPBACK_NAMES, meshCertificate, newSerialNumber } from './mesh-certificate';
import { remoteProvider, type RootNames } from './remote-authority';
import { requestedIdentity, type RequestedIdentity } from './requested-identity';
import { coversServerName } from './server-name';
import { keyIn } from './public-key';
import { signingAuthority } from './signing-authority';
import { SigningLimits } from './signing-limits';
import { storedConfiguration } from './stored-configuration';

export interface SignerOptions {
  readonly datacenter: string;
  readonly isSecondary: boolean;
  /** Until one is stored. */
  readonly initial: AuthorityConfiguration;
}

export interface SignerCollaborators {
  readonly view: View;
  readonly security: Security;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/** Names in one certificate. */
const NAMES_MAX = 100;
export const NO_SECONDARIES =
  "the CA's chain has the path length 0, so it cannot sign for secondary datacenters: configure a root with at least 1 in the primary";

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

  /** The earliest end of the chain as a Unix time in milliseconds. It is now if the chain is invalid, and 0 without an authority. */
  get expiryMs(): number {
    const { view, clock } = this.collaborators;
    const chain = this.chains.get();
    if (chain && chain.problem === undefined) return chain.untilMs;
    return signingAuthority(view) ? clock.wallMs() : 0;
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
      dnsNames: [...LOOPBACK_NAMES.dnsNames, ...dnsNames],
      ipAddresses: [...LOOPBACK_NAMES.ipAddresses, ...ipAddresses],
    });
  }

  async signIntermediate({ datacenter, publicKey }: IntermediateRequest): Promise<IssuedIntermediate> {
    keyIn(publicKey);
    const chain = this.chain();
    const { clusterId } = chain.root;
    const commonName = `${datacenter}.consul.ca.${clusterId.slice(0, 8)}.consul`;
    const names = { commonName, uri: `spiffe://${trustDomainOf(chain.root)}`, clusterId };
    const certificate = await this.signByProvider(names, publicKey, chain);
    return { clusterId, certificate: certificate ?? (await this.signAuthority(names, publicKey, chain)) };
  }

  /** Returns nothing if the servers' own CA is to sign instead. */
  private async signByProvider(
    names: RootNames,
    publicKey: string,
    { root, pathLength }: IssuingChain,
  ): Promise<string | undefined> {
    const { view, clock, logger } = this.collaborators;
    const { initial } = this.options;
    const { provider: name, config } = storedConfiguration(view, initial).configuration;
    const provider = this.options.isSecondary ? undefined : remoteProvider(name);
    if (!provider) return undefined;
    const { secondaryCertificate } = require('./secondary-certificate') as typeof import('./secondary-certificate');
    try {
      return await secondaryCertificate(provider, { names, publicKey, root, config, initial }, clock);
    } catch (error) {
      const reason = `${provider.title} has not signed the CA of a secondary datacenter: ${messageOf(error)}`;
      if (pathLength < 1) throw new ApiError({ code: 'FAILED_PRECONDITION' }, reason);
      logger.warn("signing with the servers' intermediate CA instead of the root", { reason });
      return undefined;
    }
  }

  private async signAuthority({ commonName, uri }: RootNames, publicKey: string, chain: IssuingChain): Promise<string> {
    const { clock, random } = this.collaborators;
    if (chain.pathLength < 1) throw new ApiError({ code: 'FAILED_PRECONDITION' }, NO_SECONDARIES);
    const fromMs = clock.wallMs() - CLOCK_SKEW_MS;
    const content = {
      commonName,
      serialNumber: newSerialNumber(random),
      notBefore: new Date(fromMs),
      notAfter: new Date(fromMs + this.settings.intermediateTtlMs),
      uris: [uri],
      isAuthority: true,
      // It issues certificates for services and agents only.
      pathLength: 0,
    };
    return (await this.sign(content, publicKey, chain)) + chain.belowRoot;
  }

  private get settings(): AuthoritySettings {
    return authoritySettings(storedConfiguration(this.collaborators.view, this.options.initial).configuration.config);
  }

  private sign(
    content: CertificateContent,
    publicKey: string,
    { authority, untilMs }: IssuingChain,
    name: StoredName = NO_NAME,
  ): Promise<string> {
    const key = keyIn(publicKey);
    const { issue } = require('@tribune/formats/x509') as typeof import('@tribune/formats/x509');
    const limited = { ...content, notAfter: new Date(Math.min(content.notAfter.getTime(), untilMs)) };
    return this.limits.run(this.settings.rates, () => issue(limited, key, authority), qualify(tenantOf(name), ''));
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
    if (chain.problem !== undefined)
      throw new ApiError({ code: 'UNAVAILABLE' }, `the certificate authority is not valid: ${chain.problem}`);
    if (chain.untilMs <= this.collaborators.clock.wallMs()) {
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
