// This is the result of the production checklist, in a form that Consul and every release of Tribune accept.
import { randomBytes, randomUUID } from 'node:crypto';
import { eventually } from '@tribune/testkit';
import type { Host } from './host';
import type { HostCluster } from './host-cluster';

/** The name of a program is also that of its unit, its user and its configuration. */
type Program = 'tribune' | 'consul';

export const MANAGEMENT_TOKEN = randomUUID();
const DNS_TOKEN = randomUUID();
const GOSSIP_KEY = randomBytes(32).toString('base64');
const DNS_RULES = 'node_prefix "" { policy = "read" } service_prefix "" { policy = "read" }';

export const agentToken = ({ address }: Host): string =>
  `00000000-0000-4000-8000-${address.replaceAll('.', '').padStart(12, '0')}`;

const sharedSettings = (host: Host, directory: string): string => `
bind_addr = "${host.address}"
retry_interval = "2s"
encrypt = "${GOSSIP_KEY}"
tls {
  defaults { ca_file = "${directory}/consul-agent-ca.pem", verify_outgoing = true }
  internal_rpc { verify_server_hostname = true }
}
acl {
  enabled = true
  default_policy = "deny"
  tokens { agent = "${agentToken(host)}", dns = "${DNS_TOKEN}" }
}
`;

const serverSettings = (directory: string, datacenter: string): object => ({
  server: true,
  datacenter,
  ports: { https: 8501 },
  addresses: { https: '0.0.0.0' },
  auto_encrypt: { allow_tls: true },
  autopilot: { server_stabilization_time: '2s' },
  acl: { tokens: { initial_management: MANAGEMENT_TOKEN } },
  tls: {
    defaults: {
      cert_file: `${directory}/${datacenter}-server-consul-0.pem`,
      key_file: `${directory}/${datacenter}-server-consul-0-key.pem`,
    },
    internal_rpc: { verify_incoming: true },
  },
});

const CLIENT_SETTINGS = { auto_encrypt: { tls: true }, ports: { grpc: 8502 } };

const webService = (host: Host): object => ({
  service: { name: 'web', port: 8080, token: agentToken(host), check: { tcp: '127.0.0.1:8080', interval: '2s' } },
});

/** Edits the program's main configuration file, as its package suggests, and adds the settings of the host's role. */
async function configure(host: Host, program: Program, role: object): Promise<void> {
  const directory = `/etc/${program}.d`;
  await host.write(`${directory}/role.json`, {
    ...role,
    ...(program === 'tribune' && { data_dir: '/var/lib/tribune' }),
  });
  await host.run(
    `echo "$1" >> ${directory}/${program}.hcl
    scp 'server-1:certificates/*' ${directory}
    chgrp ${program} ${directory}/*; chmod 640 ${directory}/*
    export CONSUL_HTTP_TOKEN=${MANAGEMENT_TOKEN}`,
    sharedSettings(host, directory),
  );
}

/** Configures a further server with the cluster's keys. Its certificate must be in `certificates` on the first server. */
export function configureServer(host: Host, settings: object, datacenter = 'dc1'): Promise<void> {
  return configure(host, 'tribune', { ...serverSettings('/etc/tribune.d', datacenter), ...settings });
}

async function createTokens({ first, hosts, web }: HostCluster): Promise<void> {
  const create = (kind: string, body: object): Promise<unknown> => first.request('PUT', `/acl/${kind}`, { body });
  await eventually('the management token', () => first.request('GET', '/acl/token/self'), { pauseMs: 1000 });
  await create('policy', { Name: 'dns', Rules: DNS_RULES });
  await create('token', { SecretID: DNS_TOKEN, Policies: [{ Name: 'dns' }] });
  for (const host of hosts)
    await create('token', {
      SecretID: agentToken(host),
      NodeIdentities: [{ NodeName: host.name, Datacenter: 'dc1' }],
      ServiceIdentities: host === web ? [{ ServiceName: 'web' }] : [],
    });
}

/** Starts the installed program with TLS, gossip encryption, default-deny ACLs and restricted tokens. */
export async function startInProductionShape(cluster: HostCluster, program: Program = 'tribune'): Promise<void> {
  const { first, servers, clients, web } = cluster;
  const retry_join = servers.map(({ address }) => address);
  const start = (host: Host): Promise<string> => host.run(`systemctl enable --now ${program}`);
  await first.run(`mkdir certificates; cd certificates; ${program} tls ca create; ${program} tls cert create -server`);
  for (const server of servers)
    await configure(server, program, {
      ...serverSettings(`/etc/${program}.d`, 'dc1'),
      retry_join,
      bootstrap_expect: 3,
    });
  for (const client of clients)
    await configure(client, program, { ...CLIENT_SETTINGS, ...(client === web && webService(web)), retry_join });
  await Promise.all(servers.map(start));
  await createTokens(cluster);
  await Promise.all(clients.map(start));
  await cluster.healthy();
}
