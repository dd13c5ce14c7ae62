import type { AgentConfig } from './agent-config';

/** The first port of each public gRPC listener; -1: there is none, or it is no port. */
export function grpcPortsOf({ grpc, grpcTls }: AgentConfig): { readonly plaintext: number; readonly tls: number } {
  const portOf = (addresses: AgentConfig['grpc']): number =>
    addresses.map((address) => ('port' in address ? address.port : 0)).find((port) => port > 0) ?? -1;
  return { plaintext: portOf(grpc), tls: portOf(grpcTls) };
}
