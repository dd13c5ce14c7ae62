import { toWrite } from '@tribune/acl';
import { list, structure, text } from '@tribune/consul-data/forms';
import type { MembershipApi } from '@tribune/protocol';
import { coordinateUpdateRequest, eventFireRequest, eventFireResponse, indexedCoordinates } from '../structures/agents';
import { dcSpecificRequest, nodeSpecificRequest } from '../structures/catalog';
import { unpackEvent } from './user-event';
import { askerOf, method, read, write, type Methods } from './method';

const NOTHING = structure({});

/** What agents need besides their services: servers, events, and the distances between nodes. */
export const agentMethods = (membership: MembershipApi): Methods => ({
  'Status.Ping': method(NOTHING, NOTHING, async () => ({})),
  'Status.Leader': write(dcSpecificRequest, text, () => ({ path: ['status', 'leader'] })),
  'Status.Peers': write(dcSpecificRequest, list(text), () => ({ path: ['status', 'peers'] })),
  'Internal.EventFire': method(eventFireRequest, eventFireResponse, async (request, call) => {
    const { state } = call;
    const event = unpackEvent(request.Payload);
    if (request.Datacenter !== '' && request.Datacenter !== state.datacenter) {
      const { name, payload, nodeFilter: node, serviceFilter: service, tagFilter: tag } = event;
      const question = { method: 'PUT', path: ['event', 'fire', name], body: payload } as const;
      await call.api.ask(
        { ...question, query: { dc: request.Datacenter, node, service, tag } },
        askerOf(call, request),
      );
      return { Index: 1, KnownLeader: true };
    }
    await state.require(request.Token, toWrite.event(request.Name));
    const fired = await membership.fireEvent(event);
    if (!fired.ok) throw new Error(fired.reason);
    return { Index: 1, KnownLeader: true };
  }),
  'Coordinate.Update': write(
    coordinateUpdateRequest,
    NOTHING,
    ({ Node, Segment, Coord }) => ({
      ...{ method: 'PUT', path: ['coordinate', 'update'] },
      body: { Node, Segment, Coord },
    }),
    () => ({}),
  ),
  'Coordinate.ListNodes': read(
    dcSpecificRequest,
    indexedCoordinates,
    () => ({ path: ['coordinate', 'nodes'] }),
    (coordinates) => ({ Coordinates: coordinates }),
  ),
  'Coordinate.Node': read(
    nodeSpecificRequest,
    indexedCoordinates,
    ({ Node }) => ({ path: ['coordinate', 'node', Node] }),
    (coordinates) => ({ Coordinates: coordinates }),
  ),
});
