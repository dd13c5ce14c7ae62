import { toWrite, type Grant, type Requirement } from '@tribune/acl';
import type { Clock, Logger, Random, Security } from '@tribune/platform';
import { authorityProblem, vaultSettings, type AuthorityConfiguration } from '@tribune/model';
import {
  ApiError,
  type AuthorityApi,
  type CertificateRequest,
  type GivenConfiguration,
  type IntermediateRequest,
  type IssuedIntermediate,
  type IssuedLeaf,
  type LeafRequest,
  type ShownConfiguration,
} from '@tribune/protocol';
import type { Command, View } from '@tribune/state-store';
import { localName, tenantOf, type StoredName, type Tenant } from '@tribune/tenancy';
import { CertificateSigner } from './certificate-signer';
import { ConfigurationChanges } from './configuration-changes';

/** What the token of a request may do. */
export interface AuthorityAccess {
  readonly isEnabled: boolean;
  /** Undefined if the token has just expired. */
  grantOf(token: string): Pick<Grant, 'accessor'> | undefined;
  /** Waits for a token that this datacenter does not have yet. */
  lookUp(token: string): Promise<void> | undefined;
  /** Why a token may not do this; undefined if it may. */
  denialOf(token: string, requirement: Requirement): string | undefined;
}

export interface AuthorityCollaborators {
  readonly view: View;
  readonly access: AuthorityAccess;
  /** Of the server RPC port. */
  readonly security: Security;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly random: Random;
  /** Counts a certificate for the request rate of a namespace, and says why it is refused. @default no rates */
  readonly refusalByRate?: (tenant: Tenant) => string | undefined;
  /** Whether servers of other datacenters are in the WAN pool. */
  readonly isFederated: () => Promise<boolean>;
  /** Has the leader make a change. Resolves to false if this server is the leader. @default it is */
  readonly forward?: (given: GivenConfiguration, token: string) => Promise<boolean>;
  /** Writes in the name of this server. False if the condition of the command does not hold. */
  readonly ask: (command: Command, message: string) => Promise<boolean>;
}

export interface AuthorityOptions {
  readonly datacenter: string;
  readonly isSecondary: boolean;
  readonly signsAgents?: boolean;
  /** For a new datacenter. Undefined: there is no certificate authority. */
  readonly configuration?: AuthorityConfiguration;
}

/** What the processes of a server may ask, besides what all agents may. */
export interface ServerAuthority extends AuthorityApi {
  /** PEM, for an agent that has been identified. */
  signAgent(request: CertificateRequest): Promise<string>;
}

/** A server's part of the certificate authority: every server can issue certificates, because all know the key. */
export class CertificateAuthority implements ServerAuthority {
  private readonly isSecondary: boolean;
  private readonly parts: { readonly signer: CertificateSigner; readonly changes: ConfigurationChanges } | undefined;

  constructor(
    { configuration: initial, ...options }: AuthorityOptions,
    private readonly collaborators: AuthorityCollaborators,
  ) {
    this.isSecondary = options.isSecondary;
    this.parts = initial && {
      signer: new CertificateSigner({ ...options, initial }, collaborators),
      changes: new ConfigurationChanges({ ...options, initial }, collaborators),
    };
  }

  /** Unix time in milliseconds; 0 while there is none. */
  get expiryMs(): number {
    return this.parts?.signer.expiryMs ?? 0;
  }

  async signLeaf(request: LeafRequest, token: string): Promise<IssuedLeaf> {
    const { service } = request;
    const { signer } = await this.allowed(token, toWrite.identity(service));
    if (localName(service) !== '') this.countFor(service);
    return signer.signLeaf(request);
  }

  async signRequest(request: string, token: string): Promise<string> {
    const { signer } = this.enabled();
    const identity = signer.identityIn(request);
    await this.allowed(token, identity.requirement);
    const { resource, name } = identity.requirement;
    if (resource === 'service') this.countFor(name);
    return signer.signIdentity(identity, name);
  }

  async signIntermediate(request: IntermediateRequest, token: string): Promise<IssuedIntermediate> {
    return (await this.allowed(token, toWrite.acl())).signer.signIntermediate(request);
  }

  async configuration(token: string): Promise<ShownConfiguration> {
    return (await this.allowed(token, toWrite.operator())).changes.current();
  }

  async configure(given: GivenConfiguration, token: string): Promise<void> {
    const { changes } = await this.allowed(token, toWrite.operator());
    const { access, logger, forward } = this.collaborators;
    // A secret may allow only one login, so the trial must run in the process that goes on to use its token.
    if (!this.isSecondary && logsIn(given) && (await forward?.(given, token))) return;
    await changes.change(given);
    const accessor = access.isEnabled ? access.grantOf(token)?.accessor : undefined;
    logger.info('certificate authority configured', { provider: given.provider, ...(accessor ? { accessor } : {}) });
  }

  async signAgent(request: CertificateRequest): Promise<string> {
    return this.enabled().signer.signAgent(request);
  }

  private async allowed(token: string, requirement: Requirement) {
    const parts = this.enabled();
    const { access } = this.collaborators;
    await access.lookUp(token);
    const denial = access.denialOf(token, requirement);
    if (denial !== undefined) throw new ApiError({ code: 'PERMISSION_DENIED' }, denial);
    return parts;
  }

  private countFor(service: StoredName): void {
    const reason = this.collaborators.refusalByRate?.(tenantOf(service));
    if (reason !== undefined) throw new ApiError({ code: 'RESOURCE_EXHAUSTED' }, reason);
  }

  private enabled() {
    if (!this.parts)
      throw new ApiError({ code: 'FAILED_PRECONDITION' }, 'Connect must be enabled in order to use this endpoint');
    return this.parts;
  }
}

const logsIn = (given: GivenConfiguration): boolean =>
  given.provider === 'vault' &&
  authorityProblem(given) === undefined &&
  vaultSettings(given.config).login !== undefined;
