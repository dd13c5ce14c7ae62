import { isDeepStrictEqual } from 'node:util';
import { quoteGo } from '@tribune/http-api';
import { messageOf, sleep, type Clock } from '@tribune/platform';
import {
  AUTHORITY_CONFIGURATION,
  AUTHORITY_PROVIDERS,
  authorityProblem,
  authoritySettings,
  awsAuthoritySettings,
  CERTIFICATE_ROOT,
  SIGNING_AUTHORITY,
  type AuthorityConfiguration,
  type CertificateRoot,
  vaultSettings,
} from '@tribune/model';
import { ApiError, type GivenConfiguration, type ShownConfiguration } from '@tribune/protocol';
import type { Command, View } from '@tribune/state-store';
import { hideSecrets, restoreSecrets } from './hidden-secrets';
import { rootOfAuthority } from './issuing-chain';
import { remoteProvider } from './remote-authority';
import { signingAuthority } from './signing-authority';
import { storedConfiguration } from './stored-configuration';

export interface ConfigurationCollaborators {
  readonly view: View;
  readonly clock: Clock;
  readonly ask: (command: Command, message: string) => Promise<boolean>;
}

const WATCHED = [SIGNING_AUTHORITY.kind, CERTIFICATE_ROOT].map((kind) => `entries/${kind}`);
/** The leader makes the new authority, in a secondary datacenter with the primary. An RSA key takes some seconds. */
const IN_USE_MS = 30_000;
const NO_CROSS_SIGNING =
  'The current CA Provider does not support cross-signing. You can try again with ForceWithoutCrossSigningSet but this may cause disruption - see documentation for more.';

/** Reads and changes the configuration of the certificate authority. The leader does what it demands. */
export class ConfigurationChanges {
  constructor(
    private readonly options: { readonly initial: AuthorityConfiguration; readonly isSecondary: boolean },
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
    if (given.provider === present.provider && isDeepStrictEqual(config, present.config)) return;
    const next = this.next({ ...given, config }, present);
    if (!this.options.isSecondary) await reach(next);
    const value = JSON.stringify(next);
    const command = { type: 'entry-set', ...AUTHORITY_CONFIGURATION, value, cas: row?.modifyIndex ?? 0 } as const;
    const isWritten = await this.collaborators.ask(command, 'configuration of the certificate authority');
    if (!isWritten) throw refused('could not atomically update roots and config');
    await this.inUse(next);
  }

  private get stored() {
    return storedConfiguration(this.collaborators.view, this.options.initial);
  }

  private next(given: GivenConfiguration, present: AuthorityConfiguration): AuthorityConfiguration {
    const { provider, config, forceWithoutCrossSigning } = given;
    checkProvider(given);
    const before = authoritySettings(present.config);
    const needsKey = this.keyOf(given) !== this.keyOf(present);
    if (needsKey && !this.options.isSecondary && !before.canCrossSign && !forceWithoutCrossSigning)
      throw refused(NO_CROSS_SIGNING);
    return {
      ...{ provider, config, forceWithoutCrossSigning },
      generation: present.generation + (needsKey ? 1 : 0),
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

  /** Resolves when there is an authority for this configuration. */
  private async inUse({ generation }: AuthorityConfiguration): Promise<void> {
    const { clock } = this.collaborators;
    const untilMs = clock.monotonicMs() + IN_USE_MS;
    while (!this.isActive(generation)) {
      const leftMs = untilMs - clock.monotonicMs();
      if (leftMs <= 0) throw refused('the configuration is stored, but there is no new certificate authority yet');
      await this.nextWrite(leftMs);
    }
  }

  private isActive(generation: number): boolean {
    const { view } = this.collaborators;
    const authority = signingAuthority(view);
    if (!authority || (authority.generation ?? 0) < generation) return false;
    if (this.options.isSecondary) return true;
    const roots = view.tables.entries.ofKind(CERTIFICATE_ROOT).map(({ value }) => JSON.parse(value) as CertificateRoot);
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

/** Before anything is changed. */
async function reach({ provider, config }: AuthorityConfiguration): Promise<void> {
  await remoteProvider(provider)
    ?.check(config)
    .catch((error: unknown) => {
      throw refused(`error configuring provider: ${messageOf(error)}`);
    });
}

const refused = (sentence: string): ApiError => new ApiError({ code: 'FAILED_PRECONDITION' }, sentence);
