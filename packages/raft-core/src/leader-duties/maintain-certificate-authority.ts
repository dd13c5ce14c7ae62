import { isDeepStrictEqual } from 'node:util';
import type { Renewal } from '@tribune/formats/x509';
import { formatTime } from '@tribune/http-api';
import { wallAlarm, type Random, type Timer } from '@tribune/platform';
import {
  authoritySettings,
  CERTIFICATE_ROOT,
  SIGNING_AUTHORITY,
  type AuthorityConfiguration,
  type CertificateRoot,
  type SigningAuthority,
} from '@tribune/model';
import type { Command } from '@tribune/state-store';
import {
  judgedBy,
  rootId,
  rootOfAuthority,
  signingAuthority,
  storedConfiguration,
  storedRoots,
} from '@tribune/authority';
import type { NewAuthority } from '@tribune/authority/root';
import { unscoped } from '@tribune/tenancy';
import { storedLevel } from '../server/cluster-level';
import type { DutyCollaborators } from './duty';
import { RetriedDuty } from './retried-duty';
import { VaultToken } from './vault-token';

export interface MaintainAuthorityOptions {
  /** Of the trust domain. @default a new one */
  readonly clusterId?: string;
  readonly configuration: AuthorityConfiguration;
}

const WATCHED = [SIGNING_AUTHORITY.kind, CERTIFICATE_ROOT].map((kind) => `entries/${kind}`);
/** The part of its time after which a root is replaced. Certificates of other datacenters and peers that were away for long still follow. */
const ROOT_PART = 0.9;
/** Below this level, roots have no `forcedGeneration`. */
const FORCED_GENERATION_LEVEL = 9;

/** These are loaded only on a leader. */
const x509 = () => require('@tribune/formats/x509') as typeof import('@tribune/formats/x509');
const creation = () => require('@tribune/authority/root') as typeof import('@tribune/authority/root');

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
  private readonly vaultToken = new VaultToken({ ...this.duty, renewVaultToken });
  private renewal: Renewal | undefined;
  private readonly alarms: Timer[] = [];

  constructor(
    private readonly options: MaintainAuthorityOptions,
    private readonly collaborators: DutyCollaborators & {
      readonly random: Random;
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
    return new Promise((resolve) => {
      const unpark = this.duty.view.park(WATCHED, resolve);
      this.stopWaiting = () => {
        for (const alarm of this.alarms.splice(0)) alarm.cancel();
        unpark();
        resolve();
      };
    });
  }

  /** Tells whether this time has come. If not, the duty wakes up then. */
  private hasCome(dueMs: number): boolean {
    const { clock } = this.duty;
    if (clock.wallMs() >= dueMs) return true;
    this.alarms.push(wallAlarm(clock, dueMs, this.stopWaiting));
    return false;
  }

  private async maintain(isOver: () => boolean): Promise<string | undefined> {
    const { configuration } = this;
    this.vaultToken.follow(configuration);
    const present = signingAuthority(this.duty.view);
    if (present && !this.needsSuccessor(present, configuration)) return this.showRoots(present, configuration, isOver);
    // A failed change is undone, possibly while its CA is being created.
    return this.replace(
      present,
      configuration,
      () => isOver() || !isDeepStrictEqual(this.configuration, configuration),
    );
  }

  private needsSuccessor(present: SigningAuthority, { generation, config }: AuthorityConfiguration): boolean {
    if ((present.generation ?? 0) !== generation) return true;
    const root = this.rootOf(present);
    const chain = judgedBy(root, present.certificate);
    if (present.provider !== undefined) return this.hasCome(x509().renewalMsOf(chain, this.renewal));
    // This datacenter was a secondary. Nobody renews its intermediate, which may not sign for other datacenters either.
    if (rootId(root.certificate) !== rootId(present.certificate)) return true;
    if (!this.hasCome(chain.fromMs + (chain.untilMs - chain.fromMs) * ROOT_PART)) return false;
    if (authoritySettings(config).rootCertificate === '') return true;
    this.tellExpiry(present, chain.untilMs);
    return false;
  }

  /** Only an operator can replace a root that was given with the configuration. */
  private tellExpiry({ certificate }: SigningAuthority, untilMs: number): void {
    if (this.toldOf === certificate) return;
    this.toldOf = certificate;
    const expires = formatTime(untilMs);
    this.duty.logger.warn('the given root certificate gets old: replace it with `connect ca set-config`', { expires });
  }

  /** First everybody gets to know the new root, then certificates are signed with it, then those of the old one are renewed. */
  private async replace(
    present: SigningAuthority | undefined,
    configuration: AuthorityConfiguration,
    isOver: () => boolean,
  ): Promise<string | undefined> {
    const { random, clock, view } = this.collaborators;
    const row = view.tables.entries.get(SIGNING_AUTHORITY.kind, SIGNING_AUTHORITY.name);
    const clusterId = present?.clusterId || (this.knownCluster ?? this.options.clusterId ?? random.uuid());
    const ports = { random, clock, initial: this.options.configuration };
    const next = await creation().createAuthority(configuration, clusterId, ports);
    // A login may have brought a new token, whose renewals begin with the next round.
    if (!isOver()) this.vaultToken.stop();
    // The operator has forced one change, and not the renewals that follow it.
    const isForced = !configuration.isCrossSigned && (present?.generation ?? 0) !== configuration.generation;
    const marks = isForced && storedLevel(view.tables) >= FORCED_GENERATION_LEVEL;
    const forcedGeneration = marks
      ? configuration.generation
      : this.roots.find(({ isActive }) => isActive)?.forcedGeneration;
    const root = { ...next.root, ...(forcedGeneration ? { forcedGeneration } : {}) };
    const reason = await this.announce({ ...next, root }, isForced ? undefined : present, isOver);
    if (reason !== undefined || isOver()) return reason;
    this.renewal = { certificate: next.authority.certificate, atMs: clock.wallMs() };
    const value = JSON.stringify(next.authority);
    return this.write({ type: 'entry-set', ...SIGNING_AUTHORITY, value, cas: row?.modifyIndex ?? 0 });
  }

  /** Stores the root of a new authority, cross-signed by `former`. Of a known root, only the issuers can have changed. */
  private async announce(
    next: NewAuthority,
    former: SigningAuthority | undefined,
    isOver: () => boolean,
  ): Promise<string | undefined> {
    const { id, certificate, notAfter: expires } = next.root;
    const known = this.roots.find((root) => root.id === id && root.isActive);
    if (known)
      return known.certificate === certificate || isOver() ? undefined : this.writeRoot({ ...known, certificate });
    const intermediates = former
      ? await creation().bridgeTo({ authority: former, root: this.rootOf(former) }, next, this.collaborators)
      : [];
    if (isOver()) return undefined;
    const reason = await this.writeRoot({ ...next.root, intermediates });
    if (reason !== undefined) return reason;
    this.duty.logger.info('new root certificate', { id, expires });
    if (former && intermediates.length === 0)
      this.duty.logger.warn(
        'the former CA cannot cross-sign the new root: connections can fail until all proxies have it',
      );
    return undefined;
  }

  private get configuration(): AuthorityConfiguration {
    return storedConfiguration(this.duty.view, this.options.configuration).configuration;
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
    const own = shown ?? creation().rootOf(authority);
    const signingKeyId = authority.provider ? x509().subjectKeyIdOf(authority.certificate) : own.signingKeyId;
    if (!shown?.isActive || shown.signingKeyId !== signingKeyId) {
      const reason = await this.writeRoot({ ...own, signingKeyId, isActive: true, rotatedOutAt: undefined });
      if (reason !== undefined) return reason;
    }
    const others = this.roots.filter(({ id }) => id !== own.id);
    const isForced = !configuration.isCrossSigned && !own.intermediates?.length;
    if (isForced && others.some(({ isActive }) => isActive)) return this.revoke(others, isOver);
    for (const root of others) {
      if (isOver()) return undefined;
      const isNew = root.isActive || root.rotatedOutAt === undefined;
      const reason = isNew
        ? await this.writeRoot({ ...root, isActive: false, rotatedOutAt: formatTime(this.duty.clock.wallMs()) })
        : await this.prune(root, configuration);
      if (reason !== undefined) return reason;
    }
    return undefined;
  }

  /** The former key may have leaked. The root that is still marked as active goes last, so that the next leader would continue. */
  private async revoke(roots: readonly CertificateRoot[], isOver: () => boolean): Promise<string | undefined> {
    for (const { id } of roots.toSorted((a, b) => Number(a.isActive) - Number(b.isActive))) {
      const reason = isOver() ? undefined : await this.deleteRoot(id);
      if (reason !== undefined) return reason;
    }
    return undefined;
  }

  private rootOf(authority: SigningAuthority): CertificateRoot {
    return rootOfAuthority(authority, this.roots) ?? creation().rootOf(authority);
  }

  /** As in Consul, and not before the last certificate of that root has expired. */
  private async prune(
    { id, rotatedOutAt }: CertificateRoot,
    { config, issuedUntilMs = 0 }: AuthorityConfiguration,
  ): Promise<string | undefined> {
    const usedUntilMs = Date.parse(rotatedOutAt!) + 2 * authoritySettings(config).leafTtlMs;
    return this.hasCome(Math.max(usedUntilMs, issuedUntilMs)) ? this.deleteRoot(id) : undefined;
  }

  private deleteRoot(id: string): Promise<string | undefined> {
    this.duty.logger.info('an old root certificate is no longer trusted', { id });
    return this.write({ type: 'entry-delete', kind: CERTIFICATE_ROOT, name: unscoped(id) });
  }

  private get roots(): readonly CertificateRoot[] {
    return storedRoots(this.duty.view);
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
