import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { canServePeers, type AgentConfig, type Flags } from '@tribune/config';

/** A `data_dir` has one of these before and after Tribune takes it over from a Consul server. */
const CONSUL_FILES = ['raft/raft.db', 'raft/wal', 'raft.consul'];

/**
 * Consul's servers open port 8503 by default, and their peers connect to it. A server that takes the place of one keeps that port, unless
 * its configuration says something about gRPC.
 */
export function withPeeringPort(flags: Flags, { keys, grpc, grpcTls }: AgentConfig): Flags {
  const isUnset = keys.ports.grpc_tls === undefined && grpc.length + grpcTls.length === 0;
  if (!isUnset || !canServePeers(keys) || !CONSUL_FILES.some((name) => existsSync(join(keys.data_dir, name))))
    return flags;
  return { ...flags, hcl: [...flags.hcl, 'ports { grpc_tls = 8503 }'] };
}
