import { X509Certificate } from 'node:crypto';
import { askJson } from '@tribune/pipeline/forwarding';
import { activeRoot } from '@tribune/mesh';
import { leadsTo, messageOf, sleep, type Clock, type Logger } from '@tribune/platform';
import {
  AUTHORITY_CONFIGURATION,
  authoritySettings,
  CERTIFICATE_ROOT,
  SIGNING_AUTHORITY,
  type AuthorityConfiguration,
  type CertificateRoot,
  type SigningAuthority,
} from '@tribune/model';
import type { View } from '@tribune/state-store';
import type { Datacenters } from '../../datacenters/datacenters';
import { formerRootCommands } from './former-roots';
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

const INTERVAL_MS = 2_000;

/**
 * The certificate authority of a secondary datacenter: it has a key of its own, and a certificate of the primary's root. It is renewed
 * after half of its time, when the primary has another root, and when the configuration demands another key.
 */
export class IntermediateAuthority implements SingleTask {
  /** The certificate that was found to be good until this time. */
  private checked:
    | { readonly value: string; readonly root: string; readonly generation: number; readonly untilMs: number }
    | undefined;

  constructor(
    private readonly options: { readonly datacenter: string; readonly primaryDatacenter: string },
    private readonly collaborators: IntermediateAuthorityCollaborators,
  ) {}

  async run(signal: AbortSignal): Promise<void> {
    const { clock, logger } = this.collaborators;
    let failure = '';
    while (!signal.aborted) {
      const reason = await this.renew().then(
        () => '',
        (error: unknown) => messageOf(error),
      );
      if (reason !== '' && reason !== failure)
        logger.warn('no certificate of the primary datacenter for the authority of this one, retrying', { reason });
      failure = reason;
      await sleep(clock, INTERVAL_MS, signal);
    }
  }

  private async renew(): Promise<void> {
    const root = this.activeRoot();
    const configuration = this.configuration();
    // The roots are copied with the configuration entries, and the first leader stores the configuration.
    if (!root || !configuration) return;
    if (this.isGood(root, configuration)) return this.forgetRoots(configuration);
    const { datacenters, token, writes, logger } = this.collaborators;
    const { datacenter, primaryDatacenter } = this.options;
    const agent = datacenters.agentFor(primaryDatacenter);
    if (!agent) throw new Error(`no server of ${primaryDatacenter} is known`);
    const x509 = require('@tribune/platform/x509') as typeof import('@tribune/platform/x509');
    const privateKey = await x509.newAuthorityKey(authoritySettings(configuration.config));
    // Consul signs only a request that names the trust domain.
    const request = datacenters.isOfConsul(primaryDatacenter)
      ? { CSR: await x509.requestFor(privateKey, { uris: [`spiffe://${root.clusterId}.consul`] }) }
      : { Datacenter: datacenter, PublicKey: x509.publicKeyOf(privateKey) };
    const { status, body } = await askJson(agent, {
      ...{ method: 'PUT', path: '/v1/internal/connect/intermediate', token: token() },
      body: request,
    });
    if (status !== 200) throw new Error(body);
    const { ClusterID: clusterId = root.clusterId, Certificate: certificate } = JSON.parse(body) as Record<
      string,
      string
    >;
    const { generation } = configuration;
    const authority = { clusterId, privateKey, certificate, generation } as SigningAuthority;
    await writes.ask({ type: 'entry-set', ...SIGNING_AUTHORITY, value: JSON.stringify(authority) });
    logger.info('the certificate authority has a new certificate of the primary datacenter');
  }

  private async forgetRoots({ config }: AuthorityConfiguration): Promise<void> {
    const { view, writes, clock } = this.collaborators;
    const times = { nowMs: clock.wallMs(), leafTtlMs: authoritySettings(config).leafTtlMs };
    for (const command of formerRootCommands(view.tables.entries.ofKind(CERTIFICATE_ROOT), times))
      await writes.ask(command);
  }

  private activeRoot(): CertificateRoot | undefined {
    return activeRoot(this.collaborators.view.tables.entries.ofKind(CERTIFICATE_ROOT));
  }

  private configuration(): AuthorityConfiguration | undefined {
    const { kind, name } = AUTHORITY_CONFIGURATION;
    const row = this.collaborators.view.tables.entries.get(kind, name);
    return row && (JSON.parse(row.value) as AuthorityConfiguration);
  }

  private isGood(root: CertificateRoot, { generation }: AuthorityConfiguration): boolean {
    const { view, clock } = this.collaborators;
    const value = view.tables.entries.get(SIGNING_AUTHORITY.kind, SIGNING_AUTHORITY.name)?.value;
    if (value === undefined) return false;
    if (this.checked?.value !== value || this.checked.root !== root.id) {
      const authority = JSON.parse(value) as SigningAuthority;
      const certificate = new X509Certificate(authority.certificate);
      const [fromMs, toMs] = [Date.parse(certificate.validFrom), Date.parse(certificate.validTo)];
      const isIssued = leadsTo(authority.certificate, root.certificate);
      // The root itself, from a time when this datacenter was the primary, would do, but its key must not stay in two places.
      const isOwn = certificate.fingerprint256 !== new X509Certificate(root.certificate).fingerprint256;
      const untilMs = isIssued && isOwn ? (fromMs + toMs) / 2 : 0;
      this.checked = { value, root: root.id, generation: authority.generation ?? 0, untilMs };
    }
    return this.checked.generation >= generation && clock.wallMs() < this.checked.untilMs;
  }
}
