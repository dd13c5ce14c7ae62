import { setTimeout as pause } from 'node:timers/promises';
import type { Load, LoadTools } from '../agents/load-tools';
import { range } from '../mixes/dice';
import type { Tool } from './programs';
import { repeatDuring } from './repeat';
import type { Stage } from './stage';

export interface Flood {
  readonly row: string;
  readonly tool?: Tool;
  readonly prepare?: (stage: Stage) => Promise<void>;
  /** It returns nothing if it sends nothing. */
  readonly apply: (tools: LoadTools, stage: Stage) => Promise<Load | undefined>;
}

const LISTED_KEYS = 10_000;
const KEYS_PER_TRANSACTION = 50;
const CHANGE_INTERVAL_MS = 100;
const UNKNOWN_NAMES = 200_000;

/** Returns a script for wrk. The path and the body are Lua expressions, in which `i` counts the requests. */
const scriptOf = (method: string, path: string, body = 'nil'): string => `local i = 0
local filler = string.rep("x", 400000)
function request()
  i = i + 1
  return wrk.format("${method}", ${path}, nil, ${body})
end`;

const writes = (row: string, clients: number, path: string, body: string): Flood => ({
  row,
  tool: 'wrk',
  apply: (tools, { cluster }) => tools.request(cluster.clients[0]!, { clients, script: scriptOf('PUT', path, body) }),
});

const none: Flood = { row: 'none', apply: (tools) => pause(1_000 * tools.seconds, undefined) };

const lists: Flood = {
  row: '64 clients list 10,000 keys that change',
  tool: 'wrk',
  async prepare({ operator }) {
    const Value = Buffer.alloc(100, 'x').toString('base64');
    const operations = range(LISTED_KEYS).map((key) => ({ KV: { Verb: 'set', Key: `list/${key}`, Value } }));
    while (operations.length > 0) await operator.write('PUT', '/txn', operations.splice(0, KEYS_PER_TRANSACTION));
  },
  async apply(tools, { cluster, operator }) {
    // No two requests have the same URL, and the list changes, so a stored response is of little use.
    const script = scriptOf('GET', '"/v1/kv/list/?recurse&_=" .. i');
    const changes = { sent: 0, failed: 0 };
    const change = async (): Promise<void> => {
      const { status } = await operator.send('PUT', '/kv/list/0', Buffer.from(String(changes.sent++)));
      if (status !== 200) changes.failed++;
    };
    const flood = tools.request(await cluster.currentLeader(), { clients: 64, script });
    const load = await repeatDuring(flood, CHANGE_INTERVAL_MS, change);
    return { ...load, failed: load.failed + changes.failed };
  },
};

const dns: Flood = {
  row: 'DNS queries for unknown names',
  tool: 'dnsperf',
  apply(tools, { cluster }) {
    // The names are in the agent's own domain, and it has no recursor, so no query leaves the cluster.
    const questions = range(UNKNOWN_NAMES).map((at) => `unknown-${at}.service.consul A`);
    return tools.query(cluster.clients[0]!, { questions, outstanding: 2_000, expectedCode: 'NXDOMAIN' });
  },
};

/** The floods go to the first client agent, except that the lists go to the leader. */
export const FLOODS = {
  none,
  'large-writes': writes(
    '64 clients write values of 400 KB that repeat one character',
    64,
    '"/v1/kv/large/" .. (i % 100)',
    'i .. filler',
  ),
  'small-writes': writes('2,000 clients write small values', 2_000, '"/v1/kv/small/" .. (i % 5000)', '"v" .. i'),
  lists,
  dns,
} satisfies Record<string, Flood>;

export type FloodName = keyof typeof FLOODS;
