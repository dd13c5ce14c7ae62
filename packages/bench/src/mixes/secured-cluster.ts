import { execFileSync } from 'node:child_process';
import { randomBytes, randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { AgentUnderTest } from '../agents/agent';
import type { ClusterPlace } from '../agents/cluster';
import { TRIBUNE, wordsOf } from '../agents/comparison';

export interface SecuredCluster {
  readonly servers: readonly AgentUnderTest[];
  readonly clients: readonly AgentUnderTest[];
  /** Starts a further client agent. */
  addClient(): Promise<AgentUnderTest>;
}

export interface ClusterShape {
  /** At most three. */
  readonly clientCount?: number;
  /** Returns further settings of the agent with this HTTP port. */
  readonly settingsAt?: (port: number) => object;
}

export const DNS_TOKEN = randomUUID();

/**
 * Starts three servers and some client agents with default-deny ACLs, TLS and encrypted gossip. Requests without a token use
 * the management token, which is for the setup alone.
 */
export async function startSecuredCluster(
  program: string,
  { folder: directory, port: first, started }: ClusterPlace,
  { clientCount = 3, settingsAt }: ClusterShape = {},
): Promise<SecuredCluster> {
  const serverPorts = [first, first + 10, first + 20];
  const [node = '', ...words] = wordsOf(TRIBUNE);
  for (const command of ['tls ca create', 'tls cert create -server', 'tls cert create -client'])
    execFileSync(node, [...words, ...command.split(' ')], { cwd: directory, stdio: 'ignore' });
  const secrets = { management: randomUUID(), gossip: randomBytes(32).toString('base64') };
  const start = (ports: readonly number[], role: Role): Promise<AgentUnderTest[]> =>
    Promise.all(
      ports.map(async (port) => {
        const settings = { ...settingsOf(role, directory, secrets, serverPorts), ...settingsAt?.(port) };
        const agent = await AgentUnderTest.start(`${role}-${port}`, program, directory, port, settings);
        started.push(agent);
        return agent;
      }),
    );
  let lastPort = serverPorts.at(-1)!;
  const addClient = async (): Promise<AgentUnderTest> => (await start([(lastPort += 10)], 'client'))[0]!;
  return {
    servers: await start(serverPorts, 'server'),
    clients: await Promise.all(Array.from({ length: clientCount }, addClient)),
    addClient,
  };
}

type Role = 'server' | 'client';

function settingsOf(
  role: Role,
  directory: string,
  secrets: Record<'management' | 'gossip', string>,
  serverPorts: readonly number[],
): object {
  const { management, gossip } = secrets;
  const isServer = role === 'server';
  const tokens = { default: management, agent: management, dns: DNS_TOKEN };
  return {
    server: isServer,
    bootstrap_expect: isServer ? serverPorts.length : 0,
    retry_join: serverPorts.map((port) => `127.0.0.1:${port + 2}`),
    retry_interval: '1s',
    disable_update_check: true,
    encrypt: gossip,
    acl: {
      enabled: true,
      default_policy: 'deny',
      tokens: { ...tokens, ...(isServer && { initial_management: management }) },
    },
    tls: {
      defaults: {
        ca_file: join(directory, 'consul-agent-ca.pem'),
        cert_file: join(directory, `dc1-${role}-consul-0.pem`),
        key_file: join(directory, `dc1-${role}-consul-0-key.pem`),
        verify_outgoing: true,
      },
      internal_rpc: { verify_incoming: true, verify_server_hostname: true },
    },
  };
}
