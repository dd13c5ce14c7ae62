import { PEER_RESOURCES } from '@tribune/protocol';
import type { OwnResource } from './session';

/** Where peers reach the servers of this cluster. */
export const serverAddresses = (addresses: readonly string[]): OwnResource => ({
  ...{ type: 'PeeringServerAddresses', id: 'server-addrs' },
  value: PEER_RESOURCES.PeeringServerAddresses.encode({ Addresses: addresses }),
});
