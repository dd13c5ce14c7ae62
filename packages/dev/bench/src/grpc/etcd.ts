import { ok } from 'node:assert';
import { execFileSync, spawn } from 'node:child_process';
import { eventually, freePort, tlsPathsIn } from '@tribune/testkit';
import { stopProcess } from '../clusters/child';
import { flagsOf } from '../clusters/etcd-cluster';
import { PREFIX, type Application, type Endpoint } from './application';
import { GrpcConnection } from './grpc-connection';

const USER = { name: 'application', password: 'secret' };
const SETUP = [
  'user add root:secret',
  `user add ${USER.name}:${USER.password}`,
  'role add keys',
  `role grant-permission keys --prefix readwrite ${PREFIX}`,
  `user grant-role ${USER.name} keys`,
  'auth enable',
];

/** Starts three servers with the certificates in the directory, and returns their ports, the leader's first. */
export async function startSecuredEtcd(
  binary: string,
  directory: string,
  ca: Buffer,
  started: { stop(): Promise<unknown> }[],
): Promise<readonly number[]> {
  const all = await Promise.all(Array.from({ length: 6 }, freePort));
  const [ports, peers] = [all.slice(0, 3), all.slice(3).map((port, n) => `etcd-${n}=http://127.0.0.1:${port}`)];
  const { ca_file: authority, cert_file, key_file } = tlsPathsIn(directory);
  const tls = ['', 'peer-'].flatMap((side) => [`--${side}cert-file=${cert_file}`, `--${side}key-file=${key_file}`]);
  for (const [n, port] of ports.entries()) {
    const flags = flagsOf(n, port, peers, directory).map((flag) => flag.replaceAll('http:', 'https:'));
    const child = spawn(binary, [...flags, ...tls, `--peer-trusted-ca-file=${authority}`], { stdio: 'ignore' });
    started.push({ stop: () => stopProcess(child) });
  }
  const leader = await eventually('an etcd leader', async () => {
    const leads = await Promise.all(ports.map((port) => isLeader({ port, ca, token: '' })));
    return ports[leads.indexOf(true)];
  });
  const target = [`--endpoints=https://127.0.0.1:${leader}`, `--cacert=${authority}`];
  for (const command of SETUP) execFileSync(`${binary}ctl`, [...target, ...command.split(' ')], { stdio: 'pipe' });
  return [leader, ...ports.filter((port) => port !== leader)];
}

function callOnce<Response>(endpoint: Endpoint, method: string, request: object): Promise<Response> {
  const connection = new GrpcConnection(endpoint);
  return connection.call<Response>(`etcdserverpb.${method}`, request).finally(() => connection.close());
}

async function isLeader(endpoint: Endpoint): Promise<boolean> {
  const { header, leader } = await callOnce<{ header: { memberId: string }; leader: string }>(
    endpoint,
    'Maintenance/Status',
    {},
  );
  return leader === header.memberId;
}

export async function overEtcd(port: number, ca: Buffer): Promise<Application> {
  const { token } = await callOnce<{ token: string }>({ port, ca, token: '' }, 'Auth/Authenticate', USER);
  const connect = (): GrpcConnection => new GrpcConnection({ port, ca, token });
  const connection = connect();
  const { id: lease } = await connection.call<{ id: string }>('etcdserverpb.Lease/LeaseGrant', { ttl: 3_600 });
  return {
    read: async (key) =>
      ok((await connection.call<{ kvs?: object }>('etcdserverpb.KV/Range', { key: Buffer.from(key) })).kvs),
    write: (key, value) => connection.call('etcdserverpb.KV/Put', { key: Buffer.from(key), value }),
    async lockAndUnlock(key) {
      const held = await connection.call<object>('v3lockpb.Lock/Lock', { name: Buffer.from(key), lease });
      await connection.call('v3lockpb.Lock/Unlock', held);
    },
    watch: (key, received) =>
      connect().stream('etcdserverpb.Watch/Watch', { createRequest: { key: Buffer.from(key) } }, received),
    close: () => connection.close(),
  };
}
