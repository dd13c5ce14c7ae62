import { X509Certificate } from 'node:crypto';
import { catalogApiDefaults, type PeeringAddress } from '@tribune/catalog-api';
import type { AgentConfig } from '@tribune/config';
import { sleep, type Clock, type Security, type TransportSecurity } from '@tribune/platform';
import { unavailable } from '@tribune/protocol';

/** Milliseconds. */
const CERTIFICATE_POLL_MS = 50;

/** How peered clusters check this server. */
export function peeringIdentity(config: AgentConfig, security: Security, clock: Clock): PeeringAddress['identity'] {
  if (security === 'plain') return catalogApiDefaults.peering.identity;
  const { takesIssued, serverName } = security.settings;
  return async () => {
    // A new server gets it soon after the first election.
    for (
      let waitedMs = 0;
      !security.hasCertificate && waitedMs < config.keys.performance.rpc_hold_timeout;
      waitedMs += CERTIFICATE_POLL_MS
    )
      await sleep(clock, CERTIFICATE_POLL_MS);
    if (!security.hasCertificate) throw unavailable('the certificate of the gRPC listener does not exist yet');
    return takesIssued
      ? { authorities: security.authorities, serverName: issuedName(security) }
      : { authorities: security.ownAuthorities, serverName };
  };
}

/** By which peered clusters know servers whose certificate comes from their own authority. */
function issuedName({ dialedKeyPair }: TransportSecurity): string {
  const names = new X509Certificate(dialedKeyPair!.certificate).subjectAltName ?? '';
  return /DNS:(server\.[^,]+)/.exec(names)?.[1] ?? '';
}
