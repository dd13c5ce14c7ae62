/** The size, names, addresses and secrets of a run. Every process derives them from the same plan. */
import { createHash } from 'node:crypto';
import { TOKENS } from '@tribune/testkit';

export interface Plan {
  readonly kind: 'virtual-agents' | 'real-agents' | 'proxies';
  /** The number of agents or proxies. */
  readonly members: number;
  readonly instancesPerAgent: number;
  /** The command of the servers and of real agents. */
  readonly program: string;
  readonly directory: string;
  readonly firstPort: number;
}

export const ZONES = 3;
export const SERVERS = ['127.0.0.1', '127.0.0.2', '127.0.0.3'] as const;
export const serverName = (place: number): string => `s${place}`;

export const portsOf = ({ firstPort }: Plan): Record<'http' | 'server' | 'serf_lan' | 'grpc_tls', number> => ({
  http: firstPort,
  server: firstPort + 1,
  serf_lan: firstPort + 2,
  grpc_tls: firstPort + 3,
});

export const SERVER_NAME = 'server.dc1.consul';
/** This is OpenSSL's default. A system's configuration can prefer P-384, whose handshakes take twice the CPU time. */
export const KEY_EXCHANGE = 'X25519';

/** The same text always gives the same id. */
export const uuidOf = (text: string): string =>
  createHash('md5')
    .update(text)
    .digest('hex')
    .replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');

export const secretOf = (owner: string): string => uuidOf(`token of ${owner}`);
export const ROOT_TOKEN = TOKENS.operator;
export const APP_TOKEN = secretOf('the applications');

const PROXIES_PER_NODE = 20;
const PROXIES_PER_SERVICE = 5;
/** A member calls this many services besides the database. */
const upstreamCount = ({ kind }: Plan): number => (kind === 'proxies' ? 5 : 3);

const nodeNumber = ({ kind }: Plan, member: number): number =>
  kind === 'proxies' ? Math.floor(member / PROXIES_PER_NODE) : member;

export const nodeOf = (plan: Plan, member: number): string => `node-${nodeNumber(plan, member)}`;
export const zoneOf = (plan: Plan, member: number): number => nodeNumber(plan, member) % ZONES;
export const allMembers = ({ members }: Plan): readonly number[] => Array.from({ length: members }, (_, i) => i);

export const membersOf = (plan: Plan, zone: number): readonly number[] =>
  allMembers(plan).filter((member) => zoneOf(plan, member) === zone);

/** A service has five proxies, or as many instances as an agent has. */
export function serviceCount({ kind, members, instancesPerAgent }: Plan): number {
  if (kind === 'proxies') return Math.ceil(members / PROXIES_PER_SERVICE);
  return Math.max(instancesPerAgent, members);
}

export const serviceAt = (plan: Plan, place: number): string => `service-${place % serviceCount(plan)}`;

/** Every member follows this service. Its only instance gets a new address with each change that all must see. */
export const DATABASE = 'db';
export const databaseAddress = (change: number): string => `10.255.0.${change}`;
export const changeIn = (text: string): number => Number(/10\.255\.0\.(\d+)/.exec(text)?.[1] ?? 0);

export const upstreamsOf = (plan: Plan, member: number): readonly string[] => [
  ...new Set([DATABASE, ...Array.from({ length: upstreamCount(plan) }, (_, i) => serviceAt(plan, member + i + 1))]),
];

/** The body of `/v1/agent/service/register` for one of an agent's instances. A deploy increases the version. */
export const instanceOf = (plan: Plan, member: number, place: number, version = 1) => ({
  ID: `instance-${place}-v${version}`,
  Name: serviceAt(plan, member * plan.instancesPerAgent + place),
  Port: 20_000 + place,
  Tags: [`v${version}`],
  Check: { TTL: '1h', Status: 'passing' },
});

/** One agent in ten has an application that holds a lock. These are the defaults of Consul's lock. */
export const hasSession = (member: number): boolean => member % 10 === 0;
export const SESSION_TTL = '15s';
export const RENEW_MS = 7_500;

/** The body of `/v1/catalog/register` for a sidecar, as consul-k8s writes it. */
export function proxyOf(plan: Plan, member: number, version = 1) {
  const [service, id] = [serviceAt(plan, member), `proxy-${member}-v${version}`];
  const Upstreams = upstreamsOf(plan, member).map((DestinationName, i) => ({
    DestinationName,
    LocalBindPort: 9000 + i,
  }));
  return {
    Node: nodeOf(plan, member),
    Address: '10.0.0.1',
    SkipNodeUpdate: true,
    Service: {
      Kind: 'connect-proxy',
      ID: id,
      Service: `${service}-sidecar-proxy`,
      Address: `10.${version}.${member >> 8}.${member & 255}`,
      Port: 20_000,
      Proxy: {
        DestinationServiceName: service,
        DestinationServiceID: `app-${member}`,
        LocalServicePort: 8080,
        Upstreams,
      },
    },
    Check: { CheckID: id, Name: 'ready', Status: 'passing', ServiceID: id },
  };
}
