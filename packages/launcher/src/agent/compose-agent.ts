import type { Composition, CompositionInput } from '../composition/composition';
import type * as PiecesModule from '../pieces/connect-pieces';
import type * as LimitsModule from './limited-clients';

/** Connects the pieces of the agent: those of this process, and those elsewhere. */
export function composeAgent(input: CompositionInput): Composition {
  const { connectPieces } = require('../pieces/connect-pieces') as typeof PiecesModule;
  const { mode, pieces } = input.config;
  const hasApi = pieces.here.includes('catalog-api');
  const hasClients = hasApi || pieces.here.includes('dns-gateway');
  if (mode !== 'server' || !hasClients || pieces.node.isPublicGateway) return connectPieces(input);
  const { withLimitedClients } = require('./limited-clients') as typeof LimitsModule;
  return withLimitedClients(input, hasApi, connectPieces);
}
