import { isLocal, type AgentConfig, type PieceName } from '@tribune/config';
import type { Security } from '@tribune/platform';
import type { CompositionInput } from '../composition/composition';
import type { AgentSecurity } from '../composition/security';

export interface PieceChannel {
  readonly address: string;
  readonly security: Security;
}

/** Between pieces. Only the machine itself can listen to what stays on it. */
export function securityAt({ pieces }: AgentConfig, { internalRpc }: AgentSecurity, address: string): Security {
  return (pieces.program?.hasLocalTls ?? !isLocal(address)) ? internalRpc : 'plain';
}

/** How a piece in another process is reached. */
export function channelTo({ config, security }: CompositionInput, name: PieceName): PieceChannel {
  const { addresses, program } = config.pieces;
  const address = addresses[name];
  const isServerRpc = name === 'raft-core' && program !== undefined;
  return { address, security: isServerRpc ? security.internalRpc : securityAt(config, security, address) };
}

/** The same with all its addresses: a program can name several servers. */
export function channelsTo(input: CompositionInput, name: PieceName) {
  const { address, security } = channelTo(input, name);
  return { addresses: address.split(','), security };
}
