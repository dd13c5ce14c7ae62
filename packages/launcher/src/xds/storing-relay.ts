import type { Clock } from '@tribune/platform';
import type { OfferedStream, RelayOptions } from '@tribune/protocol';
import type { StoredAnswers } from '@tribune/replica';
import { ENVOY_PATH } from './envoy-method';
import type * as RelayedProxyModule from './relayed-proxy';

/** Returns the same relay, which now keeps the configuration of each Envoy for an outage. */
export function storingRelay(relay: RelayOptions, stored: StoredAnswers | undefined, clock: Clock): RelayOptions {
  if (!stored?.hasDiscovery) return relay;
  const take = (stream: OfferedStream): boolean => {
    if (stream.path !== ENVOY_PATH) return false;
    // Agents without proxies do not need it.
    const { RelayedProxy } = require('./relayed-proxy') as typeof RelayedProxyModule;
    new RelayedProxy(stream, stored, clock).start();
    return true;
  };
  return { ...relay, take };
}
