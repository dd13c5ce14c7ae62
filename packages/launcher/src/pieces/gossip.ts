import { createGossip, type FarMembers, type Gossip, type GossipOptions } from '@tribune/gossip';
import { CodedError } from '@tribune/platform';
import { FOR_SERVERS, MembershipService, refused, type MembershipApi } from '@tribune/protocol';
import { gossipOptionsOf } from '../options/gossip-options';
import type { CompositionInput } from '../composition/composition';
import { TenancyOffError } from '../composition/tenancy-off';
import { InlineComponent } from '../components/component';
import { ComponentProxy } from '../components/component-proxy';
import type { GossipPiece } from './piece';
import type * as RelayModule from './rpc-relay';

class NameLostError extends CodedError<{ code: 'NODE_NAME_LOST'; pool: string }> {}

/** A restored snapshot can disable tenancy for a while. An agent that moved then would register its services in another tenant. */
const STAYS_IN_PARTITION =
  'namespaces and admin partitions have been disabled: this agent stays in its partition until they are enabled again, ' +
  'or joins "default" when it is restarted';

const MEMBERSHIP = 'tribune.membership.v1.Membership';

/**
 * Membership of the cluster. Needs nothing, except a way to servers of other datacenters (`far`) if they do not answer at their addresses.
 * Provides `MembershipApi`.
 */
export function gossipPiece(
  { config, identity, ports, onFatal, node }: CompositionInput,
  far?: FarMembers,
): GossipPiece {
  const options = (): GossipOptions => {
    const configured = gossipOptionsOf(config, identity, node.directory);
    return { ...configured, tags: node.tagsOf(configured.tags) };
  };
  let current = config;
  const relay = new InlineComponent('rpc-relay', () => {
    const { RpcRelay } = require('./rpc-relay') as typeof RelayModule;
    return new RpcRelay(() => current, ports.logger);
  });
  let gossip: Gossip | undefined;
  const proxy = new ComponentProxy<MembershipApi>('gossip');
  const component = new InlineComponent('gossip', (failed) =>
    proxy.set(
      (gossip = createGossip(options(), {
        ...{ ...ports, logger: ports.logger.child(config.mode) },
        far,
        files: node.files,
        tenancyOff(server, hasJoined) {
          // Servers are in the pools of all partitions, and leave them a moment apart when tenancy ends.
          if (config.mode === 'server') return;
          if (hasJoined) ports.logger.warn(STAYS_IN_PARTITION, { partition: config.partition, server });
          else onFatal(new TenancyOffError(server));
        },
        nameClaimed: () => node.nameClaimed?.(),
        nameLost(pool) {
          const message = `another agent of the ${pool} pool has the name ${config.nodeName}`;
          failed(new NameLostError({ code: 'NODE_NAME_LOST', pool }, message));
        },
      })),
    ),
  );
  return {
    components: config.pieces.node.relaysRpc ? [relay, component] : [component],
    reload: (next) => () => (current = next),
    membership: proxy.service,
    port: (pool) => gossip?.port(pool),
    accept: (socket, kind) => (gossip ? gossip.accept(socket, kind) : socket.destroy()),
    serve(grpc) {
      const service = new MembershipService({ api: proxy.service, logger: ports.logger.child('members') });
      grpc.add(MEMBERSHIP, service.implementation(), { agents: refused(MEMBERSHIP, FOR_SERVERS) });
      return () => service.close();
    },
  };
}
