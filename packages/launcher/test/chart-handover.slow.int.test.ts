// `npm run test:kubernetes` runs the chart's scripts in pods. These tests bring about what is rare there.
import { randomBytes } from 'node:crypto';
import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import * as http from 'node:http';
import * as https from 'node:https';
import { type AddressInfo, connect, createServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { text } from 'node:stream/consumers';
import * as x509 from '@tribune/formats/x509';
import { freePort, onLinux, tlsFilesOf } from '@tribune/testkit';

interface Handover {
  listen(port: number): Promise<Server>;
  receive(): Promise<string | undefined>;
  offer(owner: (send: () => Promise<void>) => void): void;
}

const FILES = join(__dirname, '../../../deploy/kubernetes/chart/files');
const { NodeHandover } = require(`${FILES}/node-handover.js`) as { NodeHandover: new (options: object) => Handover };
const { objectionTo } = require(`${FILES}/rollback-check.js`) as {
  objectionTo(target: object, installed: object, servers: readonly unknown[]): string | undefined;
};
const { relayDns, relayTo } = require(`${FILES}/relay.js`) as {
  relayDns(port: number, successor: object, signal: AbortSignal): [Socket, Server];
  relayTo(successor: object, tls?: object): Server;
};

const folder = mkdtempSync(join(tmpdir(), 'tribune-handover-'));
const servers: Server[] = [];
afterAll(() => {
  for (const server of servers) server.close();
  rmSync(folder, { recursive: true });
});

const newDirectory = (): string => mkdtempSync(join(folder, 'data-'));

async function portOf(server: Server): Promise<number> {
  servers.push(server);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}

/** Starts a pod whose Service leads to these ports in turn. */
async function startPod(
  port: number,
  endpoints: readonly number[],
): Promise<{ handover: Handover; directory: string }> {
  let count = 0;
  const relay = createServer((socket) =>
    pipeline(socket, connect(endpoints[count++ % endpoints.length]!, '127.0.0.1'), socket, () => undefined),
  );
  const directory = newDirectory();
  const handover = new NodeHandover({
    service: { host: '127.0.0.1', port: await portOf(relay) },
    node: 'node1',
    directory,
  });
  servers.push(await handover.listen(port));
  return { handover, directory };
}

onLinux('the tar of GNU').test('a successor gets a directory that no Secret could hold', async () => {
  const ports = [await freePort(), await freePort()] as const;
  const [old, next] = [await startPod(ports[0], ports), await startPod(ports[1], ports)];
  const content = randomBytes(4 << 20);
  writeFileSync(join(old.directory, 'stored-answers'), content);
  const sent = new Promise((resolve) => old.handover.offer((send) => resolve(send())));
  expect(await next.handover.receive()).toContain('127.0.0.1');
  await sent;
  expect(readFileSync(join(next.directory, 'stored-answers')).equals(content)).toBe(true);
});

test('a caller to which the Service does not lead gets no data, and stops no agent', async () => {
  const port = await freePort();
  const owner = jest.fn();
  (await startPod(port, [port])).handover.offer(owner);
  const response = await fetch(`http://127.0.0.1:${port}`, { method: 'POST', headers: { ticket: 'a', node: 'node1' } });
  expect([response.status, await response.text()]).toEqual([202, '']);
  expect(owner).not.toHaveBeenCalled();
});

test('a pod takes no data for which it has not asked', async () => {
  const ports = [await freePort(), await freePort()] as const;
  const [foreign, next] = [await startPod(ports[0], [ports[1]]), await startPod(ports[1], [ports[1]])];
  const owner = jest.fn();
  foreign.handover.offer(owner);
  const received = next.handover.receive();
  await fetch(`http://127.0.0.1:${ports[0]}`, { method: 'POST', headers: { ticket: 'a', node: 'node1' } });
  expect(await received).toBeUndefined();
  expect(owner).not.toHaveBeenCalled();
});

async function newTls(): Promise<Record<'ca' | 'cert' | 'key' | 'servername', string>> {
  const [ca, cert, key] = Object.values(await tlsFilesOf(x509, folder, Date.now()));
  return { ca: ca!, cert: cert!, key: key!, servername: 'server.dc1.consul' };
}

async function put(port: number, path: string, tls?: { ca: string; servername: string }): Promise<string> {
  const options = { host: '127.0.0.1', port, path, method: 'PUT', headers: { 'X-Consul-Token': 'secret' }, ...tls };
  const [response] = await once((tls ? https : http).request(options).end(), 'response');
  return `${response.statusCode} ${await text(response)}`;
}

const echoToken: http.RequestListener = ({ headers }, response) => response.end(headers['x-consul-token']);

test.each(['HTTP', 'HTTPS'])(
  'a replaced pod holds a renewal over %s until its successor listens, and refuses other writes',
  async (protocol) => {
    const [port, tls] = [await freePort(), protocol === 'HTTPS' ? await newTls() : undefined];
    const relay = relayTo({ host: '127.0.0.1', port }, tls);
    const own = await portOf(relay);
    const renewal = put(own, '/v1/session/renew/a-1', tls);
    await once(relay, 'request');
    expect(await put(own, '/v1/lease/register', tls)).toMatch(/^429/);
    servers.push((tls ? https.createServer(tls, echoToken) : http.createServer(echoToken)).listen(port, '127.0.0.1'));
    expect(await renewal).toBe('200 secret');
  },
);

test('a replaced pod sends no token to a successor with a certificate of another CA', async () => {
  const [tls, handler] = [await newTls(), jest.fn()];
  const port = await portOf(https.createServer(await newTls(), handler));
  const own = await portOf(relayTo({ host: '127.0.0.1', port }, tls));
  await expect(put(own, '/v1/session/renew/a-1', tls)).rejects.toThrow('hang up');
  expect(handler).not.toHaveBeenCalled();
});

test('a replaced pod holds DNS queries until its successor listens', async () => {
  const [own, port] = [await freePort(), await freePort()];
  const end = new AbortController();
  const { signal } = end;
  const [udp, tcp] = relayDns(own, { host: '127.0.0.1', port }, signal);
  await Promise.all([once(udp, 'listening'), once(tcp, 'listening')]);
  const client = createSocket({ type: 'udp4', signal });
  client.send('by UDP', own, '127.0.0.1');
  const answers = [
    once(client, 'message').then(([answer]) => String(answer)),
    text(connect(own, '127.0.0.1').end('by TCP')),
  ];
  await Promise.all([once(udp, 'message'), once(tcp, 'connection')]);
  const agent: Socket = createSocket({ type: 'udp4', signal }, (query, from) =>
    agent.send(query, from.port, from.address),
  );
  agent.bind(port, '127.0.0.1');
  servers.push(createServer((socket) => socket.pipe(socket)).listen(port, '127.0.0.1'));
  expect(await Promise.all(answers).finally(() => end.abort())).toEqual(['by UDP', 'by TCP']);
});

test.each([
  ['to fewer servers than are members', { replicas: 1 }, [{ peers: 3 }], 'server.replicas'],
  ['that removes a server which is joining', { replicas: 1 }, [{ peers: 1 }, { peers: 0 }], 'server.replicas'],
  ['to fewer servers while none responds', { replicas: 1 }, [undefined], 'server.replicas'],
  ['that removes pods which never ran', { replicas: 1 }, [{ peers: 1 }, undefined], 'allowed'],
  ['of other settings while no server responds', {}, [undefined], 'allowed'],
  ['by two stages of TLS', { tlsStage: 0 }, [undefined], 'TLS'],
  ['that undoes an unfinished stage', { tlsStage: 1 }, [{ tlsStage: '1' }, { tlsStage: '2' }], 'allowed'],
  ['that overtakes an unfinished stage', { tlsStage: 1 }, [{ tlsStage: '3' }, { tlsStage: '2' }], 'TLS'],
])('a rollback %s', (_case, change, running, verdict) => {
  const installed = { replicas: 3, tlsStage: 2, hasClients: true };
  expect(objectionTo({ ...installed, ...change }, installed, running) ?? 'allowed').toContain(verdict);
});
