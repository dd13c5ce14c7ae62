import { addRelay, GrpcServer, PROXY_SERVICES, type RelayOptions } from '@tribune/protocol';
import type { FeedView } from '@tribune/replica';
import { storingRelay } from '@tribune/xds/relay';
import { InlineComponent } from '../components/component';
import type { CompositionInput } from '../composition/composition';
import { xdsElsewhere, type Xds } from './xds-elsewhere';

/** Serves the proxies of a client agent. A restarted proxy can reach any worker, so the first one keeps the configurations of all. */
export function clientXds({ config, ports }: CompositionInput, toServers: RelayOptions, view: FeedView): Xds {
  const { index, firstAt: address } = config.pieces.worker;
  const relay = storingRelay(toServers, view, ports.clock);
  if (address === undefined) return { components: [], relay, close: () => undefined };
  if (index > 0) return xdsElsewhere({ address, security: 'plain' });
  const listener = new InlineComponent('proxies-listener', () => {
    const grpc = new GrpcServer({ address, security: 'plain' }, ports.logger.child('xds'));
    for (const name of PROXY_SERVICES) addRelay(grpc, name, relay);
    return grpc;
  });
  return { components: [listener], relay, close: () => undefined };
}
