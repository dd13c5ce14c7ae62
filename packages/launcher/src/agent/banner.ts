import type { AgentConfig, ListenAddress } from '@tribune/config';
import { BUILD, CONSUL_VERSION } from '@tribune/platform';

/** The block that Consul prints before its log. */
export function banner(config: AgentConfig, nodeId: string): string {
  const isServer = config.mode === 'server';
  const ports = `HTTP: ${portOf(config.http)}, HTTPS: ${portOf(config.https)}, gRPC: ${portOf(config.grpc)}, gRPC-TLS: ${portOf(config.grpcTls)}, DNS: ${portOf(config.dns)}`;
  const lines: [string, string][] = [
    ['Version', `'${BUILD.version}' (compatible with Consul ${CONSUL_VERSION})`],
    ['Node ID', `'${nodeId}'`],
    ['Node name', `'${config.nodeName}'`],
    ['Datacenter', `'${config.datacenter}' (Segment: '${isServer ? '<all>' : config.segment}')`],
    ['Server', `${isServer} (Bootstrap: ${config.bootstrap})`],
    ...(config.pieces.here.length < config.pieces.all.length
      ? [['Pieces', config.pieces.here.join(', ')] satisfies [string, string]]
      : []),
    ['Client Addr', `[${config.clientHosts.join(' ')}] (${ports})`],
    ['Cluster Addr', `${config.advertiseHost} (LAN: ${config.serfLan.port}, WAN: ${config.serfWan?.port ?? -1})`],
    ['Gossip Encryption', String(config.gossip.encrypt !== '')],
    ['ACL Enabled', String(config.accessControl.isEnabled)],
  ];
  const block = lines.map(([name, value]) => `${name.padStart(22)}: ${value}\n`).join('');
  return `==> Starting Tribune agent...\n${block}\n==> Log data will now stream in as it occurs:\n\n`;
}

const portOf = ([first]: readonly ListenAddress[]): string =>
  !first ? '-1' : 'path' in first ? `unix://${first.path}` : String(first.port);
