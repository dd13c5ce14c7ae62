import type { Clock } from '@tribune/platform';
import type { OfferedStream, RelayOptions } from '@tribune/protocol';
import type { FeedView } from '@tribune/replica';
import { ENVOY_PATH } from '../server/envoy-method';
import type * as RelayedProxyModule from './relayed-proxy';

/** Returns the same relay, which now keeps the configuration of each Envoy for an outage. */
export function storingRelay(relay: RelayOptions, view: FeedView, clock: Clock): RelayOptions {
  const { stored } = view;
  if (!stored?.hasDiscovery) return relay;
  const take = (stream: OfferedStream): boolean => {
    if (stream.path !== ENVOY_PATH) return false;
    // Agents without proxies do not need it.
    const { RelayedProxy } = require('./relayed-proxy') as typeof RelayedProxyModule;
    new RelayedProxy(stream, stored, view, clock).start();
    return true;
  };
  return { ...relay, take };
}
