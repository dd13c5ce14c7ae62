/**
 * The least that Node must do for a key/value server with Tribune's parts: `node:http`, one synced batch of LevelDB for the writes
 * that wait, a gRPC stream to each follower with ten heartbeats a second, and a probe each second in two pools. It has no
 * elections, checks or history. What it cannot do faster than Consul, Tribune cannot either. Started like an agent.
 */
import { readFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { Level } from 'level';
import { follow, lead, probe, type Replicate } from './bare-cluster';

interface Settings {
  readonly server: boolean;
  readonly data_dir: string;
  readonly retry_join?: readonly string[];
  readonly ports: Readonly<Record<'http' | 'serf_lan' | 'serf_wan' | 'server', number>>;
}

const settings = JSON.parse(readFileSync(process.argv.at(-1)!.replace('-config-file=', ''), 'utf8')) as Settings;
const { ports } = settings;
/** The ports of the servers for gossip. The first one leads. */
const [first = ports.serf_lan, ...others] = (settings.retry_join ?? []).map((one) => Number(one.split(':')[1]));
const rpcPortOf = (gossipPort: number): number => gossipPort + ports.server - ports.serf_lan;

const log = new Level<string, Buffer>(settings.data_dir, { valueEncoding: 'buffer', compression: false });
let index = 1;
const store = (batch: Buffer): Promise<void> => log.put(String(index++).padStart(16, '0'), batch, { sync: true });

const isLeader = first === ports.serf_lan;
const replicate: Replicate = isLeader ? lead(others.map(rpcPortOf)) : () => Promise.resolve();
if (!isLeader && settings.server) follow(ports.server, store);
if (others.length > 0) {
  probe(ports.serf_lan, isLeader ? others[0]! : first);
  if (settings.server) probe(ports.serf_wan, (isLeader ? others[0]! : first) + ports.serf_wan - ports.serf_lan);
}

const parked: ServerResponse[] = [];
const waiting: { readonly value: Buffer; readonly response: ServerResponse }[] = [];
let isWriting = false;

async function commit(): Promise<void> {
  while (waiting.length > 0) {
    const writes = waiting.splice(0);
    const batch = Buffer.concat(writes.map(({ value }) => value));
    await Promise.all([store(batch), replicate(batch)]);
    for (const { response } of writes) response.end('true');
    for (const response of parked.splice(0)) response.end('[]');
  }
  isWriting = false;
}

function write(request: IncomingMessage, response: ServerResponse): void {
  const parts: Buffer[] = [Buffer.from(request.url!)];
  request.on('data', (part: Buffer) => parts.push(part));
  request.on('end', () => {
    waiting.push({ value: Buffer.concat(parts), response });
    if (!isWriting) setImmediate(() => void commit());
    isWriting = true;
  });
}

createServer((request, response) => {
  if (request.method === 'PUT') write(request, response);
  else if (request.url!.includes('index=')) parked.push(response);
  else response.end(request.url === '/v1/status/leader' ? `"127.0.0.1:${rpcPortOf(first)}"` : '[]');
}).listen(ports.http, '127.0.0.1');
