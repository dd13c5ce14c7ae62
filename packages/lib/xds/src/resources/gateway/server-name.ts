import type { AccessLogs } from '@tribune/mesh';
import { tcpProxy } from '../listener/tcp-proxy';
import { extension, type Message } from '../message';

/** Sends connections to the cluster that has the server name of their TLS handshake. */
export const byServerName = (statPrefix: string, accessLogs: AccessLogs): Message => ({
  filters: [
    extension('envoy.filters.network.sni_cluster', 'envoy.extensions.filters.network.sni_cluster.v3.SniCluster'),
    tcpProxy(statPrefix, '', accessLogs),
  ],
});
