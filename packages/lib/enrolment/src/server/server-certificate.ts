import { issuingChain, type ServerAuthority } from '@tribune/authority';
import type { AgentConfig } from '@tribune/config';
import { CERTIFICATE_ROOT } from '@tribune/model';
import { sleep, type Clock, type IssuedCertificate, type Logger, type Random, type Startable } from '@tribune/platform';
import type { View } from '@tribune/state-store';
import { CertificateRenewal } from '../agent/certificate-renewal';
import { rootsOf } from './trust-issued';

export interface ServerCertificateCollaborators {
  readonly view: View;
  readonly authority: Pick<ServerAuthority, 'signAgent'>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly use: (issued: IssuedCertificate) => void;
}

/** The first leader creates the authority. Milliseconds. */
const AUTHORITY_POLL_MS = 250;

/** A server's certificate for gRPC where the configuration has none: from the authority of the service mesh. */
export function serverCertificate(
  config: Pick<AgentConfig, 'datacenter' | 'nodeName'>,
  collaborators: ServerCertificateCollaborators,
): Startable {
  const request = (signal: AbortSignal): Promise<IssuedCertificate> => issued(config, collaborators, signal);
  const { view } = collaborators;
  // A forced rotation or a restore can remove roots.
  const isObsolete = ({ authorities }: IssuedCertificate): boolean =>
    authorities.some((root) => !rootsOf(view).includes(root));
  const renewal = new CertificateRenewal(undefined, { ...collaborators, request, isObsolete });
  let unpark = (): void => undefined;
  const watch = (): void => {
    unpark = view.park([`entries/${CERTIFICATE_ROOT}`], () => {
      unpark();
      watch();
      renewal.renewIfObsolete();
    });
  };
  return {
    async start() {
      watch();
      // The listener refuses connections until then. Rejects only at the end of the agent.
      renewal.start().catch(() => undefined);
    },
    stop() {
      unpark();
      return renewal.stop();
    },
  };
}

async function issued(
  { datacenter, nodeName }: Pick<AgentConfig, 'datacenter' | 'nodeName'>,
  { view, authority, clock }: ServerCertificateCollaborators,
  signal: AbortSignal,
): Promise<IssuedCertificate> {
  const { newPrivateKey, publicKeyOf } = require('@tribune/formats/x509') as typeof import('@tribune/formats/x509');
  const privateKey = newPrivateKey();
  for (;;) {
    const chain = issuingChain(view);
    if (chain) {
      const names = { dnsNames: [`server.${datacenter}.peering.${chain.root.clusterId}.consul`], ipAddresses: [] };
      const request = { datacenter, node: nodeName, publicKey: publicKeyOf(privateKey), ...names };
      const authorities = rootsOf(view);
      // While many others ask for certificates, this server waits, too.
      const certificate = await authority.signAgent(request).catch(() => undefined);
      if (certificate !== undefined) return { certificate, privateKey, authorities, verifyServerHostname: false };
    }
    await sleep(clock, AUTHORITY_POLL_MS, signal);
    signal.throwIfAborted();
  }
}
