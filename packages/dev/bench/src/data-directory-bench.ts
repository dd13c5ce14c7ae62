/** Checks the sizing guide's formula for a server's disk against a whole server, with its history and its reserve. */
import { randomBytes } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { type AgentProcess, ProcessCluster, UNSECURED, UNVARIED } from '@tribune/testkit';
import { sizeOf } from './disk-space-bench';

const USAGE = `Usage: data-directory.mjs [MiB of state, default 128] [MiB of history, default 128] [MiB to write, default 4096]
Writes random values, and fails if the server needs more disk space than docs/guides/sizing.md recommends.
`;
const MIB = 2 ** 20;
const VALUE_BYTES = 256 * 1024;
const WRITERS = 4;
/** The history is shortened if it exceeds a third of the free space. */
const FREE_PER_HISTORY_BYTE = 3;

const recommendedBytes = (snapshot: number, history: number): number => 10 * snapshot + 5 * history + 2048 * MIB;

export async function main([state = '128', history = '128', total = '4096']: readonly string[]): Promise<void> {
  if (![state, history, total].every((size) => Number(size) > 0)) return void process.stdout.write(USAGE);
  const historyBytes = Number(history) * MIB;
  const settings = { journal: { max_size: historyBytes } };
  const cluster = await ProcessCluster.start({ ...UNSECURED, ...UNVARIED, servers: 1, clientAgents: 0, settings });
  const server = cluster.servers[0]!;
  try {
    const peak = await writeAll(server, valuesIn(state), valuesIn(total));
    const snapshot = largestSnapshot(server);
    const reserve = Math.max(await requiredBytes(server), FREE_PER_HISTORY_BYTE * historyBytes);
    const recommended = recommendedBytes(snapshot, historyBytes);
    for (const [name, bytes] of Object.entries({ snapshot, peak, reserve, recommended }))
      console.log(`${name}: ${Math.round(bytes / MIB)} MiB`);
    if (peak + reserve > recommended) throw new Error('the recommended disk is too small');
  } finally {
    await cluster.dispose();
  }
}

const valuesIn = (mib: string): number => (Number(mib) * MIB) / VALUE_BYTES;

/** Returns the largest size of the data directory. A write that is refused during a compaction does not count. */
async function writeAll({ http, dataFolder }: AgentProcess, keys: number, count: number): Promise<number> {
  let [sent, written, peak] = [0, 0, 0];
  const write = async (): Promise<void> => {
    while (written < count) {
      const { status, text } = await http.send('PUT', `/v1/kv/${sent++ % keys}`, randomBytes(VALUE_BYTES));
      if (status !== 200 && !text.includes('the log is too large')) throw new Error(`a write failed: ${text}`);
      if (status === 200 && ++written % 32 === 0) peak = Math.max(peak, sizeOf(dataFolder));
    }
  };
  await Promise.all(Array.from({ length: WRITERS }, write));
  return peak;
}

function largestSnapshot({ dataFolder }: AgentProcess): number {
  const directory = join(dataFolder, 'raft/snapshots');
  return Math.max(0, ...readdirSync(directory).map((name) => sizeOf(join(directory, name))));
}

async function requiredBytes({ http }: AgentProcess): Promise<number> {
  const { text } = await http.send('GET', '/metrics');
  return Number(/^tribune_raft_disk_required_bytes\S* (\S+)/m.exec(text)![1]);
}
