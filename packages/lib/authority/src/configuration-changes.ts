import { isDeepStrictEqual } from 'node:util';
import { quoteGo } from '@tribune/http-api';
import { certificatesIn, messageOf, sleep, type Clock, type Random } from '@tribune/platform';
import {
  AUTHORITY_CONFIGURATION,
  AUTHORITY_PROVIDERS,
  authorityKeyProblem,
  authorityProblem,
  authoritySettings,
  awsAuthoritySettings,
  CERTIFICATE_ROOT,
  PEERING,
  SIGNING_AUTHORITY,
  type AuthorityConfiguration,
  type CertificateRoot,
  vaultSettings,
} from '@tribune/model';
import { ApiError, type GivenConfiguration, type ShownConfiguration } from '@tribune/protocol';
import type { Command, View } from '@tribune/state-store';
import { NO_SECONDARIES } from './certificate-signer';
import { hideSecrets, restoreSecrets } from './hidden-secrets';
import { judgedBy, rootOfAuthority, storedRoots } from './issuing-chain';
import { LOOPBACK_NAMES } from './mesh-certificate';
import { signingAuthority } from './signing-authority';
import { storedConfiguration } from './stored-configuration';
import { tryAuthority } from './trial';

export interface ConfigurationCollaborators {
  readonly view: View;
  readonly clock: Clock;
  readonly random: Random;
  readonly isFederated: () => Promise<boolean>;
  readonly ask: (command: Command, message: string) => Promise<boolean>;
}

const WATCHED = [SIGNING_AUTHORITY.kind, CERTIFICATE_ROOT].map((kind) => `entries/${kind}`);
/** The leader makes the new authority, in a secondary datacenter with the primary. An RSA key takes some seconds. */
const IN_USE_MS = 30_000;
const NO_CROSS_SIGNING =
  'The current CA Provider does not support cross-signing. You can try again with ForceWithoutCrossSigningSet but this may cause disruption - see documentation for more.';
const NOT_IN_USE =
  'the leader has not created a CA with this configuration, and its log says why; the previous configuration stays';

/** Reads and changes the configuration of the certificate authority. The leader does what it demands. */
export class ConfigurationChanges {
  constructor(
    private readonly options: {
      readonly initial: AuthorityConfiguration;
      readonly datacenter: string;
      readonly isSecondary: boolean;
      readonly signsAgents?: boolean;
    },
    private readonly collaborators: ConfigurationCollaborators,
  ) {}

  current(): ShownConfiguration {
    const { configuration, row } = this.stored;
    const { provider, config, forceWithoutCrossSigning } = configuration;
    const { createIndex = 1, modifyIndex = 1 } = row ?? {};
    return { provider, config: hideSecrets(config), forceWithoutCrossSigning, createIndex, modifyIndex };
  }

  async change(given: GivenConfiguration): Promise<void> {
    const { configuration: present, row } = this.stored;
    if (given.modifyIndex !== 0 && given.modifyIndex !== row?.modifyIndex)
      throw refused('ModifyIndex did not match existing');
    const config = restoreSecrets(given.config, present.config);
    const wanted = { ...given, config };
    checkProvider(wanted);
    checkKeys(wanted, present);
    const hasNewRoot = !this.options.isSecondary && (await this.prove(wanted));
    if (!hasNewRoot && given.provider === present.provider && isDeepStrictEqual(config, present.config)) return;
    const next = this.next(wanted, present, hasNewRoot);
    if (!(await this.write(next, row?.modifyIndex))) throw refused('could not atomically update roots and config');
    if (!(await this.comesIntoUse(next))) throw await this.undo(next, present);
  }

  /** Rejects if a trial fails. Resolves to whether it has found another root than the active one. */
  private async prove(given: GivenConfiguration): Promise<boolean> {
    const { view, clock, random, isFederated } = this.collaborators;
    const active = storedRoots(view).find(({ isActive }) => isActive);
    try {
      const root = await tryAuthority(given, active?.clusterId, { clock, random, initial: this.options.initial });
      if (!root || root.certificate.trim() === active?.certificate.trim()) return false;
      this.checkAgentNames(root);
      // The other datacenters may have CAs of their own, so an operator who accepts disruptions can insist.
      if (judgedBy(root, root.certificate).pathLength < 1 && !given.forceWithoutCrossSigning && (await isFederated()))
        throw new Error(`${NO_SECONDARIES}, or set ForceWithoutCrossSigning if there are none`);
      return true;
    } catch (error) {
      throw refused(`error configuring provider: ${messageOf(error)}`);
    }
  }

  /** The certificates of client agents, and those that servers show to their peers, have more names than a service's. */
  private checkAgentNames({ certificate, clusterId }: CertificateRoot): void {
    const { datacenter, signsAgents } = this.options;
    const hasPeers = this.collaborators.view.tables.entries.ofKind(PEERING).length > 0;
    if (!signsAgents && !hasPeers) return;
    const { barredName } = require('@tribune/formats/x509') as typeof import('@tribune/formats/x509');
    const dnsNames = [
      ...LOOPBACK_NAMES.dnsNames,
      ...(hasPeers ? [`server.${datacenter}.peering.${clusterId}.consul`] : []),
    ];
    for (const member of certificatesIn(certificate)) {
      const barred = barredName(member, { ...LOOPBACK_NAMES, dnsNames });
      if (barred) throw new Error(`the CA's name constraints must permit ${barred}, which agents' certificates have`);
    }
  }

  /** Restores the previous configuration if it had a CA, and nobody has stored another meanwhile. Returns the error to report. */
  private async undo(failed: AuthorityConfiguration, previous: AuthorityConfiguration): Promise<ApiError> {
    const { row } = this.stored;
    const canUndo = row?.value === JSON.stringify(failed) && signingAuthority(this.collaborators.view) !== undefined;
    const isUndone = canUndo && (await this.write(previous, row.modifyIndex));
    return refused(
      isUndone ? NOT_IN_USE : 'the configuration is stored, but there is no new certificate authority yet',
    );
  }

  private write(configuration: AuthorityConfiguration, cas = 0): Promise<boolean> {
    const command = {
      type: 'entry-set',
      ...AUTHORITY_CONFIGURATION,
      value: JSON.stringify(configuration),
      cas,
    } as const;
    return this.collaborators.ask(command, 'configuration of the certificate authority');
  }

  private get stored() {
    return storedConfiguration(this.collaborators.view, this.options.initial);
  }

  private next(
    given: GivenConfiguration,
    present: AuthorityConfiguration,
    hasNewRoot: boolean,
  ): AuthorityConfiguration {
    const { provider, config, forceWithoutCrossSigning } = given;
    const before = authoritySettings(present.config);
    const needsKey = hasNewRoot || this.keyOf(given) !== this.keyOf(present);
    if (needsKey && !this.options.isSecondary && !before.canCrossSign && !forceWithoutCrossSigning)
      throw refused(NO_CROSS_SIGNING);
    // The trial may have run on a follower. A new intermediate proves that the leader can use the provider, too.
    const isRemote = provider !== 'consul' && !this.options.isSecondary;
    return {
      ...{ provider, config, forceWithoutCrossSigning },
      generation: present.generation + (needsKey || isRemote ? 1 : 0),
      isCrossSigned: before.canCrossSign && !forceWithoutCrossSigning,
      issuedUntilMs: Math.max(present.issuedUntilMs ?? 0, this.collaborators.clock.wallMs() + before.leafTtlMs),
    };
  }

  /** What needs another authority when it changes, as in Consul. That of a secondary datacenter always has a key of its own. */
  private keyOf({ provider, config }: Pick<AuthorityConfiguration, 'provider' | 'config'>): string {
    const { keyType, keyBits, privateKey, rootCertificate } = authoritySettings(config);
    if (this.options.isSecondary) return JSON.stringify([keyType, keyBits]);
    if (provider === 'aws-pca')
      return JSON.stringify([keyType, keyBits, provider, awsAuthoritySettings(config).existing?.arn]);
    if (provider !== 'vault') return JSON.stringify([keyType, keyBits, privateKey, rootCertificate]);
    const { address, rootNamespace, rootPath } = vaultSettings(config);
    return JSON.stringify([keyType, keyBits, provider, address, rootNamespace, rootPath]);
  }

  /** Resolves to whether there is an authority for this configuration in time. */
  private async comesIntoUse({ generation }: AuthorityConfiguration): Promise<boolean> {
    const { clock } = this.collaborators;
    const untilMs = clock.monotonicMs() + IN_USE_MS;
    while (!this.isActive(generation)) {
      const leftMs = untilMs - clock.monotonicMs();
      if (leftMs <= 0) return false;
      await this.nextWrite(leftMs);
    }
    return true;
  }

  private isActive(generation: number): boolean {
    const { view } = this.collaborators;
    const authority = signingAuthority(view);
    if (!authority || (authority.generation ?? 0) < generation) return false;
    if (this.options.isSecondary) return true;
    const roots = storedRoots(view);
    const active = roots.filter(({ isActive }) => isActive);
    return active.length === 1 && active[0] === rootOfAuthority(authority, roots);
  }

  private nextWrite(waitMs: number): Promise<void> {
    const { view, clock } = this.collaborators;
    return sleep(clock, waitMs, undefined, (wake) => view.park(WATCHED, wake));
  }
}

function checkProvider({ provider, config }: GivenConfiguration): void {
  if (!AUTHORITY_PROVIDERS.some((known) => known === provider))
    throw refused(`could not initialize provider: unknown CA provider ${quoteGo(provider)}`);
  const problem = authorityProblem({ provider, config });
  if (problem !== undefined) throw refused(`error configuring provider: ${problem}`);
}

/** A client that reads, changes and writes the configuration repeats what Consul, an earlier release or another provider has left in it. */
function checkKeys({ provider, config }: GivenConfiguration, present: AuthorityConfiguration): void {
  for (const [name, value] of Object.entries(config)) {
    const problem = authorityKeyProblem(provider, name, value);
    if (problem !== undefined && !isDeepStrictEqual(value, present.config[name]))
      throw refused(`error configuring provider: ${quoteGo(name)} ${problem}`);
  }
}

const refused = (sentence: string): ApiError => new ApiError({ code: 'FAILED_PRECONDITION' }, sentence);
