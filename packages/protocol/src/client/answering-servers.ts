import type { Agent } from 'node:http';
import { connectPublicApi, type PublicClient } from './public-client';
import { TunnelAgent } from '../link/tunnel-agent';
import { connectTunnel, type TunnelOptions } from '../link/tunnel-client';

/** Servers that answer in the place of a client agent. */
export interface AnsweringServers {
  /** For requests to their HTTP API. */
  readonly agent: Agent;
  readonly publicApi: PublicClient;
  close(): void;
}

export function connectAnsweringServers(options: TunnelOptions): AnsweringServers {
  const tunnel = connectTunnel(options);
  const agent = new TunnelAgent(tunnel);
  options.feedServer?.follow((_, wasLeaderless) => {
    // A stale blocking query would miss all changes until its wait ends.
    if (wasLeaderless) agent.repeatOutdated();
  });
  const publicApi = connectPublicApi(options);
  return {
    agent,
    publicApi,
    close() {
      agent.destroy();
      tunnel.close();
      publicApi.close();
    },
  };
}
