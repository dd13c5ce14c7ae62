import type { Agent } from '../deployment';
import type { Burst } from '../history';
import { TOKENS } from '../settings';
import { KV } from './subjects';
import type { Workload } from './workload';

/** These rounds also make a client agent busy, so that it turns to the leader and to a quorum. */
const ROUNDS = 6;
const ROUND_MS = 700;
const WRITERS = 3;
const DELIVERY_MS = 500;

const token = TOKENS.application;

interface Follower {
  readonly workload: Workload;
  readonly key: string;
  readonly burst: Burst;
  readonly signal: AbortSignal;
}

interface WatchEvent {
  readonly history: string;
  readonly snapshot?: { readonly revision: string };
  readonly delta?: { readonly revision: string; readonly upserts: readonly { readonly value: Buffer }[] };
}

function followEvents(agent: Agent, { workload, key, burst, signal }: Follower): Promise<unknown> {
  let rest = '';
  const received = (text: string): void => {
    const events = (rest + text).split('\n\n');
    rest = events.pop()!;
    for (const event of events) {
      const revision = Number(/^id: (\d+)/m.exec(event)?.[1]);
      if (/^event: snapshot$/m.test(event)) burst.snapshots++;
      else
        for (const [, value] of event.matchAll(/"Value":"([^"]*)"/g))
          burst.changes.push({ value: atob(value!), revision });
    }
  };
  return workload.clients.http(agent, { path: `/watch?topic=kv:${key}`, token, signal, received });
}

/** Leaves the first agent amid the writes, and resumes at the second. */
async function followWatch(agents: readonly Agent[], { workload, key, burst, signal }: Follower): Promise<void> {
  let request: object = { prefix: key };
  for (const [place, agent] of agents.entries()) {
    const left = new AbortController();
    const take = ({ history, snapshot, delta }: WatchEvent): void => {
      if (left.signal.aborted) return;
      const { revision } = (snapshot ?? delta)!;
      request = { prefix: key, fromRevision: revision, history };
      if (snapshot) burst.snapshots++;
      for (const { value } of delta?.upserts ?? [])
        burst.changes.push({ value: value.toString(), revision: Number(revision) });
      if (place === 0 && burst.changes.length > WRITERS) left.abort();
    };
    if (signal.aborted) return;
    const call = { service: KV, method: 'Watch', token, request } as const;
    await workload.clients.stream(agent, call, AbortSignal.any([signal, left.signal]), (stream) =>
      stream.on('data', take),
    );
  }
}

/** Several clients write one key at the same time, while a stream of each kind follows it. */
export async function writeBurst(workload: Workload): Promise<void> {
  const { timeline, history, cluster, nowMs: sentMs } = workload;
  const [key, done] = [`bursts/${Math.floor(sentMs)}.`, new AbortController()];
  const written: string[] = [];
  const [first, second, writer] = [workload.anyAgent(), workload.anyAgent(), timeline.pick(cluster.clientAgents)];
  const [events, watch] = [`event stream at ${first.name}`, `gRPC watch at ${first.name} and ${second.name}`].map(
    (via): Follower => ({
      workload,
      key,
      signal: done.signal,
      burst: { via, sentMs, written, changes: [], snapshots: 0 },
    }),
  ) as [Follower, Follower];
  const streams = Promise.all([followEvents(first, events), followWatch([first, second], watch)]);
  const write = async (body: string): Promise<boolean> =>
    (await workload.http(writer, { method: 'PUT', path: `/kv/${key}`, body })).status === 200 && written.push(body) > 0;
  await timeline.sleep(DELIVERY_MS);
  const open = [events.burst, watch.burst].filter(({ snapshots }) => snapshots === 1);
  for (let round = 0; round < ROUNDS && written.length === round * WRITERS; round++)
    await Promise.all([
      timeline.sleep(ROUND_MS),
      ...Array.from({ length: WRITERS }, (_, at) => write(`${round}-${at}`)),
    ]);
  if (await write('last')) history.bursts.push(...open);
  await timeline.sleep(DELIVERY_MS);
  done.abort();
  await streams;
}
