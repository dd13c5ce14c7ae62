import type { PieceName } from '@tribune/config';
import { TenancySwitch } from '@tribune/replica';
import { DEFAULT_NAME } from '@tribune/tenancy';
import { InlineComponent } from '../components/component';
import type { CompositionInput } from '../composition/composition';
import { tenancyFile } from '../host/tenancy-file';
import type { StatePiece } from './piece';

const USERS: readonly PieceName[] = ['catalog-api', 'health-runner', 'dns-gateway'];

/** Adds the switch for namespaces and admin partitions to the state, if a component of this process needs it. */
export function withTenancy({ config, identity, ports }: CompositionInput, piece: StatePiece): StatePiece {
  if (piece.components.length === 0 || !config.pieces.here.some((name) => USERS.includes(name))) return piece;
  const { dataPath } = identity;
  const tenancy = new TenancySwitch({
    view: piece.data.view,
    // Unlike that of the agent's own work, this state does not wait while no server is known.
    state: piece.clients.state,
    clock: ports.clock,
    stored: piece.clients.stored,
    memory: dataPath === '' || config.isDev ? undefined : tenancyFile(dataPath, ports.logger),
    isAlwaysOn: config.partition !== DEFAULT_NAME,
    isExpected: config.enablesTenancy && config.mode === 'server',
  });
  return {
    ...piece,
    components: [...piece.components, new InlineComponent('tenancy', () => tenancy)],
    data: { ...piece.data, tenancy },
    clients: { ...piece.clients, tenancy },
  };
}
