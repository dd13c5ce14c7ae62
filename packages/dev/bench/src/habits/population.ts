import { randomBytes, randomUUID } from 'node:crypto';
import { range } from '../mixes/dice';
import { DNS_TOKEN } from '../agents/cluster';
import type { Api } from '../scale/api';

export const KEYS = 6_000;
export const SERVICES = 1_000;
export const NODES = 2_000;
export const TOKENS = { application: DNS_TOKEN, neighbour: randomUUID() };

const RULES =
  'service_prefix "" { policy = "write" } node_prefix "" { policy = "read" } key_prefix "app/" { policy = "write" }';
const OPERATIONS_MAX = 60;

/** Returns the operations of a transaction that writes an instance and its check. */
export const instance = (name: string, node: number, build = 0): object[] => [
  {
    Service: {
      Verb: 'set',
      Node: `n${node}`,
      Service: { ID: name, Service: name, Port: 80, Meta: { build: String(build) } },
    },
  },
  {
    Check: { Verb: 'set', Check: { Node: `n${node}`, CheckID: name, Name: 'up', ServiceID: name, Status: 'passing' } },
  },
];

export async function populate(api: Api): Promise<void> {
  await api.read('/acl/token/self');
  await api.write('PUT', '/acl/policy', { Name: 'app', Rules: RULES });
  for (const SecretID of Object.values(TOKENS))
    await api.write('PUT', '/acl/token', { SecretID, Policies: [{ Name: 'app' }] });
  const operations = [
    ...range(NODES).map((node) => ({
      Node: { Verb: 'set', Node: { Node: `n${node}`, Address: `127.9.${node >> 8}.${node & 255}` } },
    })),
    ...range(3 * SERVICES).flatMap((at) => instance(`s${Math.floor(at / 3)}`, at % NODES)),
    ...range(NODES).flatMap((node) => instance('large', node)),
    ...range(KEYS).map((key) => ({
      KV: { Verb: 'set', Key: `app/leases/${key}`, Value: randomBytes(900).toString('base64') },
    })),
  ];
  while (operations.length > 0) await api.write('PUT', '/txn', operations.splice(0, OPERATIONS_MAX));
}
