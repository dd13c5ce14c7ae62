import { isLocal, type AgentConfig, type PieceName } from '@tribune/config';
import type { Security } from '@tribune/platform';
import { DNS_SERVICE, type ChannelSettings } from '@tribune/protocol';
import { sendingToken } from '@tribune/protocol/node';
import type { CompositionInput } from './composition';
import type { AgentSecurity } from './security';

export interface PieceChannel extends ChannelSettings {
  readonly security: Security;
}

/** The service by which each piece is recognized at its address. */
export const PIECE_SERVICES = {
  gossip: 'tribune.membership.v1.Membership',
  'raft-core': 'tribune.state.v1.State',
  'health-runner': 'tribune.agent.v1.Agent',
  'catalog-api': 'tribune.catalog.v1.Catalog',
  'dns-gateway': DNS_SERVICE,
} as const;

/** The calls to a separate program whose machine is gone end well within the grace period. */
const KEEPALIVE = { timeMs: 3_000, timeoutMs: 7_000 };

/** By default, pieces on one machine need no TLS, because only that machine can see their traffic. */
export function securityAt({ pieces }: AgentConfig, { internalRpc }: AgentSecurity, address: string): Security {
  return (pieces.tls === 'remote' ? !isLocal(address) : pieces.tls === 'all') ? internalRpc : 'plain';
}

/** How a piece in another process is reached. */
export function settingsAt(
  { config, security, node }: Pick<CompositionInput, 'config' | 'security'> & Partial<Pick<CompositionInput, 'node'>>,
  name: PieceName,
  address: string,
): PieceChannel {
  const { state, routes } = config.pieces;
  const isServerRpc = (name === 'raft-core' && state.source === 'rpc-ports') || node?.isOtherServer(address);
  const own = isServerRpc ? security.internalRpc : securityAt(config, security, address);
  return {
    address,
    security: name === 'dns-gateway' && own !== 'plain' ? own.withAnyRole() : own,
    ...(routes[name] !== 'direct' && { keepalive: KEEPALIVE }),
  };
}

/** This is for the services that know no ACL tokens. */
export const withPiecesToken = ({ pieces }: AgentConfig, settings: ChannelSettings): ChannelSettings =>
  pieces.node.isOwner || pieces.node.attaches
    ? { ...settings, options: sendingToken(pieces.token || pieces.gatewayToken) }
    : settings;
