import { shuffle, type Random } from '@tribune/platform';
import { CONSUL_SERVICE_NAME, isAnswered, type CheckServiceNode, apiAddressOf } from '@tribune/model';
import type { Implementation, ServerDiscoveryProto } from '@tribune/protocol';
import { serviceHealth } from '@tribune/state-store';
import type { StateCollaborators } from '../followed-state';
import { followed } from './answered';

/** Tells clients which servers they can connect to. */
export const serverDiscovery = (
  collaborators: StateCollaborators & { readonly random: Random },
): Implementation<ServerDiscoveryProto['ServerDiscoveryService']> => ({
  watchServers: followed(
    collaborators,
    ({ wan }) => {
      // Who may connect may know them, also without permission to read their nodes.
      const { value, watch } = serviceHealth(collaborators.view.tables, CONSUL_SERVICE_NAME);
      const servers = value.filter((server) => isAnswered(server, true)).map((server) => serverToWire(server, wan));
      return { watch, answer: { servers } };
    },
    // Not all clients should use the same one.
    ({ servers }) => ({ servers: shuffle([...servers], collaborators.random) }),
  ),
});

const serverToWire = ({ node, service }: CheckServiceNode, isWan: boolean) => ({
  id: node.id,
  address: apiAddressOf(node, service, isWan),
  version: service.meta?.['version'] ?? '',
});
