import type { PieceName } from '@tribune/config';
import type { Composition, CompositionInput } from '../composition/composition';
import type * as FixedModule from '../legacy/fixed-addresses';
import type * as PiecesModule from '../pieces/connect-pieces';
import type * as ProcessesModule from '../processes/agent-processes';
import type * as LimitsModule from './limited-clients';

/** Connects the pieces of the agent: those of this process, those in processes that it starts, and those elsewhere. */
export function composeAgent(input: CompositionInput): Composition {
  const { mode, pieces } = input.config;
  const isHere = (name: PieceName): boolean => pieces.here.includes(name) && !pieces.processes[name];
  if (mode !== 'server' || !(isHere('catalog-api') || isHere('dns-gateway'))) return composePieces(input);
  const { withLimitedClients } = require('./limited-clients') as typeof LimitsModule;
  return withLimitedClients(input, isHere('catalog-api'), composePieces);
}

function composePieces(input: CompositionInput): Composition {
  const { processes, fixed } = input.config.pieces;
  const composition =
    Object.keys(processes).length > 0
      ? (require('../processes/agent-processes') as typeof ProcessesModule).composeProcesses(input)
      : (require('../pieces/connect-pieces') as typeof PiecesModule).connectPieces(input);
  if (!fixed) return composition;
  return (require('../legacy/fixed-addresses') as typeof FixedModule).withFixedAddresses(input, composition);
}
