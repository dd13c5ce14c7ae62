import type * as ConsulRpcModule from '@tribune/consul-rpc';
import type { ConsulRpc, ConsulRpcParts, ConsulTunnelOptions } from '@tribune/consul-rpc';
import type { TakeConsul, Tunnel } from '@tribune/protocol';

const load = (): typeof ConsulRpcModule => require('@tribune/consul-rpc') as typeof ConsulRpcModule;

/** The way to the servers of a datacenter that is run by Consul. */
export const consulTunnel = (options: ConsulTunnelOptions): Tunnel => new (load().ConsulTunnel)(options);

export interface ConsulAgents {
  readonly take: TakeConsul;
  close(): void;
}

/** Answers client agents of Consul. What that needs is loaded when the first of them connects. */
export function consulAgents(parts: ConsulRpcParts): ConsulAgents {
  let rpc: ConsulRpc | undefined;
  return {
    take(connection, protocol, caller) {
      rpc ??= new (load().ConsulRpc)(parts);
      void rpc.accept(connection, protocol, caller);
    },
    close: () => void rpc?.close(),
  };
}
