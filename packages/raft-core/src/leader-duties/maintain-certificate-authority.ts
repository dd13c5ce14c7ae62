import { X509Certificate } from 'node:crypto';
import { formatTime } from '@tribune/http-api';
import { certificatesIn, type Random } from '@tribune/platform';
import {
  authoritySettings,
  CERTIFICATE_ROOT,
  SIGNING_AUTHORITY,
  type AuthorityConfiguration,
  type CertificateRoot,
  type SigningAuthority,
} from '@tribune/model';
import type { Command, EntryRow } from '@tribune/state-store';
import { rootOfAuthority } from '@tribune/authority';
import { isRoot } from '@tribune/authority';
import { signingAuthority } from '@tribune/authority';
import { storedConfiguration } from '@tribune/authority';
import { unscoped } from '@tribune/tenancy';
import type { DutyCollaborators } from './duty';
import { RetriedDuty } from './retried-duty';
import { VaultToken } from './vault-token';

export interface MaintainAuthorityOptions {
  /** Of the trust domain. @default a new one */
  readonly clusterId?: string;
  readonly configuration: AuthorityConfiguration;
}

const WATCHED = [SIGNING_AUTHORITY.kind, CERTIFICATE_ROOT].map((kind) => `entries/${kind}`);
/** Between looks for what is old, and renewals of Vault's token. Milliseconds. */
const LOOK_MS = 600_000;
/** The part of its time after which a root is replaced. Certificates of other datacenters and peers that were away for long still follow. */
const ROOT_PART = 0.9;

/** Loaded only for authorities of Vault. */
const renewVaultToken = (config: AuthorityConfiguration['config']): Promise<number> =>
  (require('@tribune/authority/vault') as typeof import('@tribune/authority/vault')).renewVaultToken(config);

/**
 * The first leader of a datacenter creates the root certificate for all service certificates. Each leader replaces it when the configuration
 * demands another key, and forgets old roots. If one is interrupted, the next one continues.
 */
export class MaintainCertificateAuthority extends RetriedDuty {
  readonly name = 'maintain-certificate-authority';
  private stopWaiting: () => void = () => undefined;
  private toldOf = '';
  private readonly vaultToken = new VaultToken({ ...this.duty, renewVaultToken }, LOOK_MS, () => this.stopWaiting());

  constructor(
    private readonly options: MaintainAuthorityOptions,
    private readonly collaborators: DutyCollaborators & {
      readonly random: Random;
      /** False while a server of an earlier version, which would stop at an `entry-set` command, may apply the log. */
      readonly allApplyEntries: () => boolean;
    },
  ) {
    super(collaborators);
  }

  override end(): void {
    super.end();
    this.vaultToken.stop();
    this.stopWaiting();
  }

  protected async attempt(isOver: () => boolean): Promise<string | undefined> {
    while (!isOver()) {
      const change = this.nextChange();
      const reason = await this.maintain(isOver);
      if (reason !== undefined) return reason;
      await change;
    }
    return undefined;
  }

  private nextChange(): Promise<void> {
    this.stopWaiting();
    const { view, clock } = this.duty;
    return new Promise((resolve) => {
      const timer = clock.setTimer(LOOK_MS, resolve);
      const unpark = view.park(WATCHED, resolve);
      this.stopWaiting = () => {
        timer.cancel();
        unpark();
        resolve();
      };
    });
  }

  private async maintain(isOver: () => boolean): Promise<string | undefined> {
    const { configuration } = storedConfiguration(this.duty.view, this.options.configuration);
    const present = signingAuthority(this.duty.view);
    const isOld = present !== undefined && this.isAging(present);
    const isGiven =
      isOld && isRoot(present.certificate) && authoritySettings(configuration.config).rootCertificate !== '';
    if (isGiven) this.tellExpiry(present);
    if (!present || (present.generation ?? 0) < configuration.generation || (isOld && !isGiven)) {
      if (!this.collaborators.allApplyEntries()) return 'not all servers are known to be of this version';
      return this.replace(present, configuration, isOver);
    }
    if (configuration.provider === 'vault') await this.vaultToken.renew(configuration, isOver);
    return this.showRoots(present, configuration, isOver);
  }

  /**
   * A root has a successor well before it expires. An authority that is no root is replaced after half of its time: its root belongs to Vault,
   * or to the former primary of a datacenter that was a secondary one.
   */
  private isAging({ certificate }: SigningAuthority): boolean {
    const { validFrom, validTo } = new X509Certificate(certificate);
    const [fromMs, toMs] = [Date.parse(validFrom), Date.parse(validTo)];
    return this.duty.clock.wallMs() > fromMs + (toMs - fromMs) * (isRoot(certificate) ? ROOT_PART : 0.5);
  }

  /** Only an operator can replace a root that was given with the configuration. */
  private tellExpiry({ certificate }: SigningAuthority): void {
    if (this.toldOf === certificate) return;
    this.toldOf = certificate;
    const expires = formatTime(Date.parse(new X509Certificate(certificate).validTo));
    this.duty.logger.warn('the given root certificate gets old: replace it with `connect ca set-config`', { expires });
  }

  /** First everybody gets to know the new root, then certificates are signed with it, then those of the old one are renewed. */
  private async replace(
    present: SigningAuthority | undefined,
    configuration: AuthorityConfiguration,
    isOver: () => boolean,
  ): Promise<string | undefined> {
    // Loaded only when a certificate is created.
    const { createAuthority } = require('@tribune/authority/root') as typeof import('@tribune/authority/root');
    const { random } = this.collaborators;
    const row = this.duty.view.tables.entries.get(SIGNING_AUTHORITY.kind, SIGNING_AUTHORITY.name);
    const clusterId = present?.clusterId ?? this.knownCluster ?? this.options.clusterId ?? random.uuid();
    const { authority, root } = await createAuthority(configuration, clusterId, this.collaborators);
    if (!this.roots.some(({ id, isActive }) => id === root.id && isActive)) {
      const intermediates = present && configuration.isCrossSigned ? await this.fromFormer(root, present) : [];
      if (isOver()) return undefined;
      const reason = await this.writeRoot({ ...root, intermediates });
      if (reason !== undefined) return reason;
      this.duty.logger.info('new root certificate', { id: root.id, expires: root.notAfter });
    }
    if (isOver()) return undefined;
    const value = JSON.stringify(authority);
    return this.write({ type: 'entry-set', ...SIGNING_AUTHORITY, value, cas: row?.modifyIndex ?? 0 });
  }

  /** Certificates that lead from the new root to that of the present authority. */
  private async fromFormer(root: CertificateRoot, present: SigningAuthority): Promise<readonly string[]> {
    const { crossSigned } = require('@tribune/authority/root') as typeof import('@tribune/authority/root');
    const isOwnRoot = isRoot(present.certificate);
    // That of a secondary datacenter may not sign other authorities.
    if (!isOwnRoot && present.provider === undefined) return [];
    const signed = await crossSigned(root, present, this.collaborators);
    return [signed, ...(isOwnRoot ? [] : certificatesIn(present.certificate))];
  }

  /** That of roots whose key is not here, as after an import. */
  private get knownCluster(): string | undefined {
    return this.roots.find(({ isActive }) => isActive)?.clusterId;
  }

  /** The root of the authority is the active one; the others are deleted when no certificate needs them. */
  private async showRoots(
    authority: SigningAuthority,
    configuration: AuthorityConfiguration,
    isOver: () => boolean,
  ): Promise<string | undefined> {
    const shown = rootOfAuthority(authority, this.roots);
    const own = shown ?? this.newRoot(authority);
    if (!shown?.isActive) {
      const reason = await this.writeRoot({ ...own, isActive: true, rotatedOutAt: undefined });
      if (reason !== undefined) return reason;
    }
    for (const root of this.roots.filter(({ id }) => id !== own.id)) {
      if (isOver()) return undefined;
      const isNew = root.isActive || root.rotatedOutAt === undefined;
      const reason = isNew
        ? await this.writeRoot({ ...root, isActive: false, rotatedOutAt: formatTime(this.duty.clock.wallMs()) })
        : await this.prune(root, configuration);
      if (reason !== undefined) return reason;
    }
    return undefined;
  }

  private newRoot(authority: SigningAuthority): CertificateRoot {
    const { rootOf } = require('@tribune/authority/root') as typeof import('@tribune/authority/root');
    return rootOf(authority);
  }

  /** As in Consul, and not before the last certificate of that root has expired. */
  private async prune(
    { id, rotatedOutAt }: CertificateRoot,
    { config, issuedUntilMs = 0 }: AuthorityConfiguration,
  ): Promise<string | undefined> {
    const nowMs = this.duty.clock.wallMs();
    const isUsed = nowMs <= Date.parse(rotatedOutAt!) + 2 * authoritySettings(config).leafTtlMs;
    if (isUsed || nowMs <= issuedUntilMs) return undefined;
    this.duty.logger.info('an old root certificate is no longer trusted', { id });
    return this.write({ type: 'entry-delete', kind: CERTIFICATE_ROOT, name: unscoped(id) });
  }

  private get roots(): readonly CertificateRoot[] {
    const rows: readonly EntryRow[] = this.duty.view.tables.entries.ofKind(CERTIFICATE_ROOT);
    return rows.map(({ value }) => JSON.parse(value) as CertificateRoot);
  }

  private writeRoot(root: CertificateRoot): Promise<string | undefined> {
    return this.write({
      type: 'entry-set',
      kind: CERTIFICATE_ROOT,
      name: unscoped(root.id),
      value: JSON.stringify(root),
    });
  }

  private async write(command: Command): Promise<string | undefined> {
    const result = await this.duty.propose(command, 'certificate authority of the service mesh');
    return result.kind === 'applied' ? undefined : result.reason;
  }
}
