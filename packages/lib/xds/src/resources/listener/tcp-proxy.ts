import type { AccessLogs } from '@tribune/mesh';
import { extension, type Message } from '../message';
import { filterLog } from './access-log';

/** Names of statistics have no colons. */
export const statPrefixOf = (name: string): string => name.replaceAll(':', '_');

export const tcpProxy = (statPrefix: string, cluster: string, accessLogs: AccessLogs): Message =>
  extension('envoy.filters.network.tcp_proxy', 'envoy.extensions.filters.network.tcp_proxy.v3.TcpProxy', {
    statPrefix: statPrefixOf(statPrefix),
    cluster,
    accessLog: filterLog(accessLogs),
  });
