import { join } from 'node:path';
import type { Welcome } from '@tribune/model';
import type { Machine } from './machine';

type Place = Pick<Machine, 'dataDir' | 'logDir' | 'bind'>;
type Line = string | false;

const SERVER_PORT = 8300;

const quoted = (value: string | readonly string[]): string => JSON.stringify(value).replaceAll('","', '", "');
const paragraph = (...lines: readonly Line[]): string => lines.filter((line) => line !== false).join('\n');

/** The configuration that `cluster init` and `cluster join` write. */
export function configText(welcome: Welcome, node: string, place: Place): string {
  const isServer = welcome.role === 'server';
  const paragraphs = [
    '# Written by "tribune cluster". It contains secrets. Put your own settings into other files.',
    identity(welcome, node, place),
    membership(welcome),
    encryption(welcome),
    access(welcome),
    listeners(welcome),
    audit(place),
    ...(isServer ? [SNAPSHOTS] : []),
  ];
  return `${paragraphs.filter((one) => one !== '').join('\n\n')}\n`;
}

/** Returns the configuration with further addresses at the beginning of its `retry_join`. */
export const withServers = (config: string, servers: readonly string[]): string =>
  config.replace(/^retry_join *= *\[/m, (start) => start + servers.map((one) => `${quoted(one)}, `).join(''));

const identity = ({ role, datacenter, domain }: Welcome, node: string, { dataDir, bind }: Place): string =>
  paragraph(
    `server     = ${role === 'server'}`,
    `node_name  = ${quoted(node)}`,
    `datacenter = ${quoted(datacenter)}`,
    `data_dir   = ${quoted(dataDir)}`,
    bind !== '' && `bind_addr  = ${quoted(bind)}`,
    !/^consul\.?$/.test(domain) && `domain     = ${quoted(domain)}`,
  );

const membership = ({ servers, primaryServers, datacenter, primaryDatacenter }: Welcome): string =>
  paragraph(
    '# The agent also remembers the members that it has met.',
    'rejoin_after_leave = true',
    'retry_interval     = "5s"',
    servers.length > 0 && `retry_join         = ${quoted(servers)}`,
    primaryServers.length > 0 && `retry_join_wan     = ${quoted(primaryServers)}`,
    primaryDatacenter !== datacenter && `primary_datacenter = ${quoted(primaryDatacenter)}`,
  );

const encryption = ({
  role,
  gossipKey,
}: Welcome): string => `# Certificates come from the cluster's own CA, and the agent renews them.
cluster_ca = true
auto_encrypt {
  ${role === 'server' ? 'allow_tls' : 'tls'} = true
}
tls {
  internal_rpc {
    verify_incoming        = true
    verify_outgoing        = true
    verify_server_hostname = true
  }
}
encrypt = ${quoted(gossipKey)}`;

const access = ({ agentToken, dnsToken, replicationToken, datacenter, primaryDatacenter }: Welcome): string =>
  paragraph(
    'acl {',
    '  enabled        = true',
    '  default_policy = "deny"',
    primaryDatacenter !== datacenter && '  enable_token_replication = true',
    '  tokens {',
    `    agent = ${quoted(agentToken)}`,
    dnsToken !== '' && `    dns   = ${quoted(dnsToken)}`,
    replicationToken !== '' && `    replication = ${quoted(replicationToken)}`,
    '  }',
    '}',
  );

const listeners = ({ role, serverPort }: Welcome): string =>
  paragraph(
    '# Other machines reach only HTTPS. HTTP, gRPC and DNS listen on loopback.',
    'addresses {\n  https = "0.0.0.0"\n}',
    'ports {\n  https    = 8501\n  grpc     = 8502',
    `  grpc_tls = ${role === 'server' ? 8503 : -1}`,
    role === 'client' && serverPort !== SERVER_PORT && `  server   = ${serverPort}`,
    '}',
    'ui_config {\n  enabled = true\n}',
  );

const audit = ({ logDir }: Place): string => `audit {
  enabled = true
  sink "file" {
    path             = ${quoted(join(logDir, 'audit.json'))}
    rotate_bytes     = 100000000
    rotate_max_files = 10
  }
}`;

const SNAPSHOTS = `# One of the servers saves them, in saved-snapshots of its data_dir unless you name a store.
snapshot_agent {
  snapshot {
    interval = "1h"
    retain   = 30
  }
}`;
