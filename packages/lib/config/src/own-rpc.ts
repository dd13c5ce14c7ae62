import { joinHostPort, splitHostPort } from '@tribune/platform';
import type { AgentConfig } from './agent-config';
import { isLocal } from './plan/layout';

/** Where other processes of this machine reach the state of this server. */
export function ownRpcAddress({ serverRpc }: AgentConfig, port = serverRpc.port): string {
  const { host } = serverRpc;
  return joinHostPort(host === '0.0.0.0' ? '127.0.0.1' : host === '::' ? '::1' : host, port);
}

/** Where other agents reach it: on another machine than gossip if `raft-core` runs there. */
export function advertisedRpcHost({ advertiseHost, pieces }: AgentConfig): string {
  const address = pieces.addresses['raft-core'];
  return isLocal(address) ? advertiseHost : splitHostPort(address)!.host;
}
