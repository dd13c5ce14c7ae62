// Makes the files beside it again: `node record-consul.mjs <consul>` fills a Consul server and keeps its state and answers.
// Its default ports must be free.
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { asking, saveAnswers, saveSnapshot, vector, withConsul } from './consul-server.mjs';

const consul = process.argv[2];
const ask = asking();
const put = (path, body) => ask('PUT', path, body);

const ENTRIES = [
  { Kind: 'proxy-defaults', Name: 'global', Config: { protocol: 'http', number: 1000, list: [1.5, 'a', { b: true }] } },
  { Kind: 'service-defaults', Name: 'web', Protocol: 'http', Meta: { a: 'b' }, MaxInboundConnections: 7 },
  {
    Kind: 'service-resolver',
    Name: 'web',
    DefaultSubset: 'v1',
    ConnectTimeout: '15s',
    Subsets: { v1: { Filter: 'Service.Meta.version == v1' }, v2: { OnlyPassing: true } },
  },
  {
    Kind: 'service-splitter',
    Name: 'web',
    Splits: [
      { Weight: 33.33, ServiceSubset: 'v1' },
      { Weight: 66.67, ServiceSubset: 'v2' },
    ],
  },
  {
    Kind: 'service-router',
    Name: 'web',
    Routes: [{ Match: { HTTP: { PathPrefix: '/a' } }, Destination: { Service: 'api', RequestTimeout: '3s' } }],
  },
  {
    Kind: 'ingress-gateway',
    Name: 'ingress',
    Listeners: [{ Port: 8080, Protocol: 'http', Services: [{ Name: 'web', Hosts: ['web.example.com'] }] }],
  },
  { Kind: 'terminating-gateway', Name: 'terminating', Services: [{ Name: 'db', CAFile: '/ca.pem' }] },
  { Kind: 'service-intentions', Name: 'db', Sources: [{ Name: 'web', Action: 'allow', Description: 'reads' }] },
  { Kind: 'mesh', TLS: { Incoming: { TLSMinVersion: 'TLSv1_2' } } },
  { Kind: 'exported-services', Name: 'default', Services: [{ Name: 'web', Consumers: [{ Peer: 'other' }] }] },
  { Kind: 'api-gateway', Name: 'api', Listeners: [{ Name: 'http', Port: 9090, Protocol: 'http' }] },
  {
    Kind: 'http-route',
    Name: 'route',
    Parents: [{ Kind: 'api-gateway', Name: 'api', SectionName: 'http' }],
    Rules: [{ Services: [{ Name: 'web' }] }],
  },
];

const QUERIES = [
  {
    Name: 'find-web',
    Service: { Service: 'web', Tags: ['a'], NodeMeta: { x: 'y' }, Failover: { NearestN: 2, Datacenters: ['dc2'] } },
    DNS: { TTL: '10s' },
  },
  {
    Name: 'geo-',
    Template: { Type: 'name_prefix_match', Regexp: '^geo-(.*)$' },
    Service: { Service: '${match(1)}' },
  },
];

const DB = {
  Node: 'external',
  Address: '10.1.2.3',
  NodeMeta: { external: 'true' },
  TaggedAddresses: { wan: '1.2.3.4' },
  Service: { ID: 'db1', Service: 'db', Port: 5432, Locality: { Region: 'r', Zone: 'z' } },
  Checks: [
    {
      Name: 'up',
      CheckID: 'db:up',
      Status: 'warning',
      ServiceID: 'db1',
      Output: 'slow',
      Definition: { HTTP: 'http://x/', Interval: '10s', Timeout: '1s', Header: { A: ['b'] } },
    },
  ],
};
const PROXY = {
  Node: 'external',
  Address: '10.1.2.3',
  SkipNodeUpdate: true,
  Service: {
    ID: 'db1-proxy',
    Service: 'db-proxy',
    Kind: 'connect-proxy',
    Port: 21000,
    Proxy: {
      DestinationServiceName: 'db',
      DestinationServiceID: 'db1',
      Config: { protocol: 'tcp', n: 5, f: 1.5 },
      Upstreams: [{ DestinationName: 'web', LocalBindPort: 9000 }],
    },
  },
};
const WEB = {
  ID: 'web-1',
  Name: 'web',
  Port: 8080,
  Tags: ['a', 'b'],
  Meta: { v: '1' },
  Weights: { Passing: 5, Warning: 2 },
  Check: { TTL: '1h', Status: 'passing', Notes: 'n' },
};

/** The session that holds locks until the end. */
async function fill() {
  await put('kv/app/flags?flags=18446744073709551615', 'x');
  await put(
    'kv/app/binary',
    Uint8Array.from({ length: 256 }, (_, byte) => byte),
  );
  await put('kv/app/empty', '');
  await put('kv/%C3%BCml%C3%A4ut/%F0%9F%98%80', 'ä');
  for (const key of ['1', '2', '3']) await put(`kv/deleted/${key}`, key);
  await ask('DELETE', 'kv/deleted/2');
  const { ID: session } = await put('session/create', { Name: 'lock', TTL: '3600s', LockDelay: '7s' });
  await put('session/create', { Name: 'deletes', Behavior: 'delete', NodeChecks: ['serfHealth'] });
  for (const path of [`acquire=${session}`, `release=${session}`, `acquire=${session}`])
    await put(`kv/app/lock?${path}`, 'held');
  await put('agent/service/register', WEB);
  await put('catalog/register', DB);
  await put('catalog/register', PROXY);
  for (const query of QUERIES) await ask('POST', 'query', query);
  await ask('POST', 'query', { Session: session, Service: { Service: 'db', OnlyPassing: true } });
  for (const entry of ENTRIES) await put('config', entry);
  await put('operator/autopilot/configuration', { LastContactThreshold: '300ms', MaxTrailingLogs: 300 });
  // Has no place here.
  await ask('POST', 'peering/token', { PeerName: 'other' });
  // The agent's own writes follow within a few seconds.
  await sleep(3_000);
  return session;
}

/** One request of each kind that the log can hold. */
async function continueWith(session) {
  await put('kv/large', 'z'.repeat(600_000));
  await put('kv/app/late?flags=9', 'late');
  await ask('DELETE', 'kv/deleted?recurse');
  await put('catalog/register', { ...DB, Address: '10.1.2.4', Service: { ...DB.Service, Port: 5433 } });
  await put('catalog/deregister', { Node: 'external', ServiceID: 'db1-proxy' });
  // A lock that was possible only after its delay.
  const { ID: ended } = await put('session/create', { LockDelay: '1s' });
  await put(`kv/app/delayed?acquire=${ended}`, '1');
  await put(`session/destroy/${ended}`);
  await sleep(1_200);
  if (!(await put(`kv/app/delayed?acquire=${session}`, '2'))) throw new Error('the lock delay is not over');
  await put('txn', [
    { KV: { Verb: 'set', Key: 'txn/a', Value: 'MQ==', Flags: 5 } },
    { KV: { Verb: 'get', Key: 'app/late' } },
    { Node: { Verb: 'set', Node: { Node: 'txn-node', Address: '10.9.9.9', Meta: { k: 'v' } } } },
    { Service: { Verb: 'set', Node: 'txn-node', Service: { ID: 't1', Service: 'txn', Port: 1 } } },
    {
      Check: { Verb: 'set', Check: { Node: 'txn-node', CheckID: 'c', Name: 'c', Status: 'passing', ServiceID: 't1' } },
    },
  ]);
  const [query] = (await ask('GET', 'query')).filter(({ Name }) => Name === 'find-web');
  await put(`query/${query.ID}`, { ...query, Service: { Service: 'db' } });
  await put('config', { Kind: 'service-defaults', Name: 'api', Protocol: 'http' });
  await ask('DELETE', 'config/terminating-gateway/terminating');
  await put('connect/intentions/exact?source=api&destination=db', { Action: 'deny', Description: 'not yet' });
  await put('connect/intentions/exact?source=api&destination=web', { Action: 'allow' });
  await ask('DELETE', 'connect/intentions/exact?source=api&destination=web');
  const intention = { SourceName: 'a', DestinationName: 'b', Action: 'allow', Meta: { x: 'y' } };
  const { ID: id } = await ask('POST', 'connect/intentions', intention);
  await put(`connect/intentions/${id}`, { ...intention, Action: 'deny' });
  await put('operator/autopilot/configuration', { LastContactThreshold: '400ms' });
}

const PATHS = ['session/list', 'catalog/nodes', 'catalog/services', 'health/state/any', 'query'];
// Not all values: one is large.
PATHS.push('kv/?keys', 'kv/app?recurse', 'kv/txn?recurse', 'kv/%C3%BC?recurse', 'operator/autopilot/configuration');
for (const name of ['web', 'db', 'db-proxy', 'txn']) PATHS.push(`health/service/${name}`);
const KINDS = [...new Set([...ENTRIES.map(({ Kind }) => Kind), 'bound-api-gateway'])];

const paths = [...PATHS, ...KINDS.map((kind) => `config/${kind}`)];

const record = (backend) => {
  const settings = `limits { kv_max_value_size = 1000000 } raft_logstore { backend = "${backend}" }`;
  return withConsul(consul, { name: `consul-${backend}`, settings }, async (data) => {
    await put('kv/app/setting', 'precious');
    const session = await fill();
    if (backend === 'wal') await saveAnswers('consul', paths);
    saveSnapshot(consul, backend === 'wal' ? vector('consul.archive') : join(data, 'backup'));
    await continueWith(session);
    await saveAnswers(`consul-${backend}`, paths);
  });
};

for (const backend of ['wal', 'boltdb']) await record(backend);
