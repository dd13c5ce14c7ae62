/** What a cluster contains. Objects refer to a few neighbours, so that no response grows with their number. */
import { range } from '../mixes/dice';
import { inParallel, type Api } from '../scale/api';
import type { Clients } from './clients';

interface Content {
  /** A cluster of the usual size has this many. */
  readonly usual: number;
  add(clients: Clients, number: number): Promise<unknown>;
}

const WRITERS = 16;
const TOP_FOLDERS = 5;
const KEYS_PER_FOLDER = 50;
/** A node has this many instances, and so has a service. */
const INSTANCES = 10;
const NODES_PER_RACK = 8;
const TOKENS_PER_POLICY = 10;
/** No operation changes the services from this number on. */
const FIRST_QUIET_SERVICE = 200;

export const serviceOf = (number: number): string => `service-${number}`;
export const nodeOf = (number: number): string => `node-${number}`;
export const addressOf = (node: number): string => `127.9.${node >> 8}.${node & 255}`;
export const keyOf = (folder: number, key: number): string => `top-${folder % TOP_FOLDERS}/${folder}/${key}`;

export const checkOf = (service: string, Status: string): object => ({
  CheckID: service,
  Name: 'up',
  ServiceID: service,
  Status,
});

const folderWrites = (folder: number): object[] =>
  range(KEYS_PER_FOLDER).map((key) => ({ KV: { Verb: 'set', Key: keyOf(folder, key), Value: btoa('value') } }));

function nodeWrites(number: number): object[] {
  const Node = nodeOf(number);
  const Meta = { rack: `rack-${Math.floor(number / NODES_PER_RACK)}` };
  const services = range(INSTANCES).map((at) => serviceOf(number - (number % INSTANCES) + at));
  return [
    { Node: { Verb: 'set', Node: { Node, Address: addressOf(number), Meta } } },
    ...services.flatMap((name) => [
      { Service: { Verb: 'set', Node, Service: { ID: name, Service: name, Port: 80, Tags: ['v1'] } } },
      { Check: { Verb: 'set', Check: { Node, ...checkOf(name, 'passing') } } },
    ]),
  ];
}

/** Starts a blocking query that nothing wakes. It ends with the agent. */
async function watch(api: Api, number: number): Promise<void> {
  const path = number % 2 ? `/kv/${keyOf(number, 1)}` : `/health/service/${serviceOf(FIRST_QUIET_SERVICE + number)}`;
  const follow = async (index: string): Promise<void> => {
    const reply = await api.send('GET', `${path}?wait=10m&index=${index}`);
    if (reply.status === 200) void follow(reply.index);
  };
  const first = await api.send('GET', path);
  if (first.status !== 200) throw new Error(`GET ${path}: ${first.status} ${first.body}`);
  void follow(first.index);
}

const stored = (usual: number, path: string, bodyOf: (number: number) => object, method = 'PUT'): Content => ({
  usual,
  add: ({ server }, number) => server.write(method, path, bodyOf(number)),
});

const entries = (usual: number, Kind: string, membersOf: (number: number) => object): Content =>
  stored(usual, '/config', (number) => ({ Kind, Name: serviceOf(number), ...membersOf(number) }));

const CONTENTS: readonly Content[] = [
  stored(200, '/txn', folderWrites),
  stored(400, '/txn', nodeWrites),
  stored(100, '/acl/policy', (number) => ({
    Name: `policy-${number}`,
    Rules: `service "${serviceOf(number)}" { policy = "write" }`,
  })),
  stored(1_000, '/acl/token', (number) => ({
    Policies: [{ Name: `policy-${Math.floor(number / TOKENS_PER_POLICY)}` }],
    ExpirationTTL: '20h',
  })),
  stored(300, '/session/create', (number) => ({ Node: nodeOf(number), NodeChecks: [], TTL: '5h' })),
  entries(200, 'service-defaults', () => ({ Protocol: 'http' })),
  entries(100, 'service-resolver', () => ({ ConnectTimeout: '3s' })),
  entries(200, 'service-intentions', (number) => ({
    Sources: range(3).map((at) => ({ Name: serviceOf(number + 1 + at), Action: 'allow' })),
  })),
  stored(100, '/query', (number) => ({ Name: `query-${number}`, Service: { Service: serviceOf(number) } }), 'POST'),
  {
    usual: 100,
    add: ({ application }, number) =>
      application.write('PUT', '/agent/service/register', {
        Name: `local-${number}`,
        Port: 80,
        Check: { TTL: '5h', Status: 'passing' },
      }),
  },
  { usual: 100, add: ({ application }, number) => watch(application, number) },
];

/** Fills a cluster to a multiple of the usual size. */
export async function fill(clients: Clients, size: number): Promise<void> {
  for (const { usual, add } of CONTENTS)
    await inParallel(range(usual * size), WRITERS, (number) => add(clients, number));
}
