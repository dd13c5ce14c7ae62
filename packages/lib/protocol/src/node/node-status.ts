import { status, type ServiceError } from '@grpc/grpc-js';
import type { ComponentStatus } from '../api/node';
import { callUnary, openClient, type ChannelSettings } from '../grpc/channel';
import type { Ask, Implementation, NodeProto } from '../grpc/messages';
import { refused, unary, type GrpcServer } from '../grpc/server';
import { FOR_SERVERS } from '../grpc/state-service';

const NODE_STATUS = 'tribune.node.v1.NodeStatus';
/** A list of all servers must not wait long for one that hangs. */
const TIMEOUT_MS = 3_000;

export function serveNodeStatus(grpc: GrpcServer, components: () => readonly ComponentStatus[]): void {
  const service: Implementation<NodeProto['NodeStatus']> = { components: unary(() => ({ components: components() })) };
  grpc.add(NODE_STATUS, service, { agents: refused(NODE_STATUS, FOR_SERVERS) });
}

/** Asks a server for the state of its components, at its port of server RPC. A combined server has none. */
export async function componentsAt(settings: ChannelSettings): Promise<readonly ComponentStatus[]> {
  const client = openClient(NODE_STATUS, settings);
  const ask: Ask<NodeProto['NodeStatus']> = (method, request) => callUnary(client, method, request, TIMEOUT_MS);
  try {
    return (await ask('components', {})).components;
  } catch (error) {
    if ((error as ServiceError).code === status.UNIMPLEMENTED) return [];
    throw error;
  } finally {
    client.close();
  }
}
