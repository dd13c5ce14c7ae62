import { isLocal, type AgentConfig, type PieceName } from '@tribune/config';
import type { Security } from '@tribune/platform';
import { type ChannelSettings } from '@tribune/protocol';
import { sendingToken } from '@tribune/protocol/node';
import type { CompositionInput } from './composition';
import type { AgentSecurity } from './security';

export interface PieceChannel extends ChannelSettings {
  readonly security: Security;
}

/** The calls to a separate program whose machine is gone end well within the grace period. */
const KEEPALIVE = { timeMs: 3_000, timeoutMs: 7_000 };

/** Pieces on one machine need no TLS, because only that machine can see their traffic. The public API has TLS wherever it is. */
export function securityAt({ pieces }: AgentConfig, { internalRpc }: AgentSecurity, address: string): Security {
  return isLocal(address) && !pieces.node.isPublicGateway ? 'plain' : internalRpc;
}

/** How a piece in another process is reached. */
export function settingsAt(
  { config, security, node }: Pick<CompositionInput, 'config' | 'security'> & Partial<Pick<CompositionInput, 'node'>>,
  name: PieceName,
  address: string,
): PieceChannel {
  const own = node?.isOtherServer(address) ? security.internalRpc : securityAt(config, security, address);
  return {
    address,
    security: name === 'dns-gateway' && own !== 'plain' ? own.withAnyRole() : own,
    ...(!config.pieces.isFamily && { keepalive: KEEPALIVE }),
  };
}

/** This is for the services that know no ACL tokens. */
export const withPiecesToken = ({ pieces }: AgentConfig, settings: ChannelSettings): ChannelSettings => ({
  ...settings,
  options: sendingToken(pieces.token || pieces.gatewayToken),
});
