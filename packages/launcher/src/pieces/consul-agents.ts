import type * as ConsulRpcModule from '@tribune/consul-rpc';
import type { ConsulRpc, ConsulRpcParts, ConsulTunnelOptions } from '@tribune/consul-rpc';
import type { ConsulFollower } from '@tribune/consul-rpc/follower';
import type { TakeConsul, Tunnel } from '@tribune/protocol';

/** The first byte of a connection between the servers of Consul's Raft group. */
const RAFT = 0x01;

const load = (): typeof ConsulRpcModule => require('@tribune/consul-rpc') as typeof ConsulRpcModule;

/** The way to the servers of a datacenter that is run by Consul. */
export const consulTunnel = (options: ConsulTunnelOptions): Tunnel => new (load().ConsulTunnel)(options);

export interface ConsulAgents {
  readonly take: TakeConsul;
  close(): void;
}

/** Answers client agents of Consul. What that needs is loaded when the first of them connects. */
export function consulAgents(parts: ConsulRpcParts, follower: () => ConsulFollower | undefined): ConsulAgents {
  let rpc: ConsulRpc | undefined;
  return {
    take(connection, protocol, caller) {
      if (protocol === RAFT) {
        const taker = caller === 'server' ? follower() : undefined;
        connection.read(1);
        return taker ? taker.accept(connection) : void connection.destroy();
      }
      rpc ??= new (load().ConsulRpc)({ ...parts, detour: () => follower()?.detour });
      void rpc.accept(connection, protocol, caller);
    },
    close: () => void rpc?.close(),
  };
}
