/**
 * The least that Node must do for a key/value server with Tribune's parts: `node:http`, one synced batch of LevelDB for the writes
 * that wait, a gRPC stream to each follower and one from each agent to the leader, one round of heartbeats for the linearizable reads that
 * wait, and a probe each second in two pools. It keeps no keys, and has no elections, checks or history. What it cannot do faster than Consul, Tribune cannot either. Started like an agent.
 */
import { readFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { Level } from 'level';
import { answer, ask, askMajority, inBatches, NOTHING, probe, type Ask } from './bare-cluster';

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
const request = isLeader ? lead() : ask(rpcPortOf(first));
if (isLeader) answer(ports.server, request);
else if (settings.server) answer(ports.server, (batch) => (batch.length > 0 ? store(batch) : Promise.resolve()));
if (others.length > 0) {
  probe(ports.serf_lan, isLeader ? others[0]! : first);
  if (settings.server) probe(ports.serf_wan, (isLeader ? others[0]! : first) + ports.serf_wan - ports.serf_lan);
}

function lead(): Ask {
  const majority = askMajority(others.map(rpcPortOf));
  const [commit, confirm] = [inBatches((batch) => Promise.all([store(batch), majority(batch)])), inBatches(majority)];
  return (bytes) => (bytes.length > 0 ? commit(bytes) : confirm(bytes));
}

const parked: ServerResponse[] = [];

function write(incoming: IncomingMessage, response: ServerResponse): void {
  const parts: Buffer[] = [Buffer.from(incoming.url!)];
  incoming.on('data', (part: Buffer) => parts.push(part));
  incoming.on('end', () => {
    void request(Buffer.concat(parts)).then(() => {
      response.end('true');
      for (const one of parked.splice(0)) one.end('[]');
    });
  });
}

createServer((incoming, response) => {
  const url = incoming.url!;
  if (incoming.method === 'PUT') write(incoming, response);
  else if (url.includes('index=')) parked.push(response);
  else if (url.includes('consistent')) void request(NOTHING).then(() => response.end('[]'));
  else response.end(url === '/v1/status/leader' ? `"127.0.0.1:${rpcPortOf(first)}"` : '[]');
}).listen(ports.http, '127.0.0.1');
