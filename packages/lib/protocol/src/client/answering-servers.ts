import type { Agent } from 'node:http';
import { connectPublicApi, type PublicClient } from './public-client';
import { linkOf } from '../link/server-link';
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
  const [link, closeLink] = linkOf(options);
  const tunnel = connectTunnel({ ...options, link });
  const agent = new TunnelAgent(tunnel);
  const publicApi = connectPublicApi({ ...options, link });
  return {
    agent,
    publicApi,
    close() {
      closeLink();
      agent.destroy();
      tunnel.close();
      publicApi.close();
    },
  };
}
