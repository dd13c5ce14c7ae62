/**
 * What agents of Consul ask servers for, on the port for server RPC: answers for them, and questions to servers of Consul.
 * @packageDocumentation
 */
export { ConsulRpc, type ConsulRpcParts } from './consul-rpc';
export { ConsulTunnel, type ConsulTunnelOptions } from './servers/consul-tunnel';
