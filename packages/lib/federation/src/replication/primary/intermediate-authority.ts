import type { Renewal } from '@tribune/formats/x509';
import { askJson } from '@tribune/pipeline/forwarding';
import { activeRoot, certificateRootOf } from '@tribune/mesh';
import { messageOf, wallAlarm, type Clock, type Logger, type Timer } from '@tribune/platform';
import {
  AUTHORITY_CONFIGURATION,
  authoritySettings,
  CERTIFICATE_ROOT,
  SIGNING_AUTHORITY,
  trustDomainOf,
  type AuthorityConfiguration,
  type CertificateRoot,
  type SigningAuthority,
} from '@tribune/model';
import type { View } from '@tribune/state-store';
import type { Datacenters } from '../../datacenters/datacenters';
import { deletionMsOf, formerRootCommands } from './former-roots';
import { ownershipIn } from './ownership';
import type { SingleTask } from '../single-tasks';
import type { ServerWrites } from '../server-writes';

export interface IntermediateAuthorityCollaborators {
  readonly view: View;
  readonly writes: ServerWrites;
  readonly datacenters: Pick<Datacenters, 'agentFor' | 'isOfConsul'>;
  /** `acl.tokens.replication` */
  readonly token: () => string;
  readonly clock: Clock;
  readonly logger: Logger;
}

const WATCHED = [SIGNING_AUTHORITY.kind, CERTIFICATE_ROOT].map((kind) => `entries/${kind}`);
/** The pause doubles, because Vault stores each certificate that it signs, and AWS bills it. */
const RETRY_MS = { first: 1_000, most: 30_000 };

const x509 = () => require('@tribune/formats/x509') as typeof import('@tribune/formats/x509');

/**
 * The certificate authority of a secondary datacenter: it has a key of its own, and a certificate of the primary's root. It is renewed
 * halfway to the end of its chain, when that is invalid, when the primary has another root, and when the configuration demands another key.
 */
export class IntermediateAuthority implements SingleTask {
  private renewal: Renewal | undefined;
  private failure: { readonly reason: string; readonly pauseMs: number } | undefined;

  constructor(
    private readonly options: { readonly datacenter: string; readonly primaryDatacenter: string },
    private readonly collaborators: IntermediateAuthorityCollaborators,
  ) {}

  async run(signal: AbortSignal): Promise<void> {
    const { clock, view } = this.collaborators;
    while (!signal.aborted) {
      let wake = (): void => undefined;
      const woken = new Promise<void>((resolve) => (wake = resolve));
      const unpark = view.park(WATCHED, wake);
      signal.addEventListener('abort', wake);
      const timer: Timer = await this.maintain().then(
        (dueMs) => wallAlarm(clock, dueMs, wake),
        (error: unknown) => clock.setTimer(this.pauseAfter(messageOf(error)), wake),
      );
      await woken;
      timer.cancel();
      unpark();
      signal.removeEventListener('abort', wake);
    }
  }

  private pauseAfter(reason: string): number {
    const { logger } = this.collaborators;
    if (reason !== this.failure?.reason)
      logger.warn('no certificate of the primary datacenter for the authority of this one, retrying', { reason });
    const pauseMs = this.failure ? Math.min(2 * this.failure.pauseMs, RETRY_MS.most) : RETRY_MS.first;
    this.failure = { reason, pauseMs };
    return pauseMs;
  }

  /** Returns when there is more to do, unless the state changes before. */
  private async maintain(): Promise<number> {
    const root = this.activeRoot();
    const configuration = this.configuration();
    // The roots are copied with the configuration entries, and the first leader stores the configuration.
    if (!root || !configuration) return Infinity;
    // The root is still this datacenter's own, for which the primary cannot sign.
    if (ownershipIn(this.collaborators.view.tables).lost) throw new Error('replication is paused');
    const dueMs = this.renewalMs(root, configuration);
    if (this.collaborators.clock.wallMs() >= dueMs) await this.renew(root, configuration);
    const deletionMs = await this.forgetRoots(configuration);
    this.failure = undefined;
    return Math.min(dueMs, deletionMs);
  }

  private async renew(root: CertificateRoot, { config, generation }: AuthorityConfiguration): Promise<void> {
    const { writes, logger, clock } = this.collaborators;
    const { privateKey, signed } = await this.request(root, config);
    const {
      belowRoot: certificate,
      untilMs,
      problem,
    } = x509().judgeChain(signed, root.certificate, trustDomainOf(root));
    if (problem !== undefined || untilMs <= clock.wallMs())
      throw new Error(
        `its chain is not valid (${problem ?? 'it has expired'}): upgrade the primary, or rotate its root`,
      );
    const authority: SigningAuthority = { clusterId: root.clusterId, privateKey, certificate, generation };
    this.renewal = { certificate, atMs: clock.wallMs() };
    await writes.ask({ type: 'entry-set', ...SIGNING_AUTHORITY, value: JSON.stringify(authority) });
    logger.info('the certificate authority has a new certificate of the primary datacenter');
  }

  private async request(
    root: CertificateRoot,
    config: AuthorityConfiguration['config'],
  ): Promise<{ readonly privateKey: string; readonly signed: string }> {
    const { datacenters, token } = this.collaborators;
    const { datacenter, primaryDatacenter } = this.options;
    const agent = datacenters.agentFor(primaryDatacenter);
    if (!agent) throw new Error(`no server of ${primaryDatacenter} is known`);
    const privateKey = await x509().newAuthorityKey(authoritySettings(config));
    // Consul signs only a request that names the trust domain. It also takes the subject from there, as AWS does.
    const commonName = `${datacenter}.consul.ca.${root.clusterId.slice(0, 8)}.consul`;
    const CSR = await x509().requestFor(privateKey, { commonName, uris: [`spiffe://${trustDomainOf(root)}`] });
    const request = datacenters.isOfConsul(primaryDatacenter)
      ? { CSR }
      : { Datacenter: datacenter, PublicKey: x509().publicKeyOf(privateKey) + CSR };
    const { status, body } = await askJson(agent, {
      ...{ method: 'PUT', path: '/v1/internal/connect/intermediate', token: token() },
      body: request,
    });
    if (status !== 200) throw new Error(body);
    return { privateKey, signed: (JSON.parse(body) as { Certificate: string }).Certificate };
  }

  /** Returns when the next root is to be deleted. */
  private async forgetRoots({ config }: AuthorityConfiguration): Promise<number> {
    const { view, writes, clock } = this.collaborators;
    const { leafTtlMs } = authoritySettings(config);
    const rows = view.tables.entries.ofKind(CERTIFICATE_ROOT);
    for (const command of formerRootCommands(rows, { nowMs: clock.wallMs(), leafTtlMs })) await writes.ask(command);
    return Math.min(...rows.map((row) => deletionMsOf(certificateRootOf(row), leafTtlMs)));
  }

  private activeRoot(): CertificateRoot | undefined {
    return activeRoot(this.collaborators.view.tables.entries.ofKind(CERTIFICATE_ROOT));
  }

  private configuration(): AuthorityConfiguration | undefined {
    const { kind, name } = AUTHORITY_CONFIGURATION;
    const row = this.collaborators.view.tables.entries.get(kind, name);
    return row && (JSON.parse(row.value) as AuthorityConfiguration);
  }

  private renewalMs(root: CertificateRoot, { generation }: AuthorityConfiguration): number {
    const row = this.collaborators.view.tables.entries.get(SIGNING_AUTHORITY.kind, SIGNING_AUTHORITY.name);
    const authority = row && (JSON.parse(row.value) as SigningAuthority);
    if (!authority || (authority.generation ?? 0) !== generation) return 0;
    const chain = x509().judgeChain(authority.certificate, root.certificate, trustDomainOf(root));
    // The root itself, from a time when this datacenter was the primary, would do, but its key must not stay in two places.
    return chain.belowRoot === '' ? 0 : x509().renewalMsOf(chain, this.renewal);
  }
}
