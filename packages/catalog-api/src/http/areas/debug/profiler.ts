import { Session, type HeapProfiler, type Profiler } from 'node:inspector';
import { sleep, type Clock } from '@tribune/platform';
import { encodeProfile, type Frame, type StackSample } from './encode-profile';

/** As often as Go's profiler. Microseconds. */
const SAMPLING_US = 10_000;
/** Memory is sampled for this long. */
const HEAP_MS = 1_000;
const TRACE_CATEGORIES = ['v8', 'node.perf', 'node.http', 'node.fs.async'];
/** Later events of a trace are dropped, to limit its memory. */
const TRACE_EVENTS_MAX = 250_000;

/** What V8 tells about this process, in the places where Consul has Go's profiles. */
export class ProcessProfiler {
  constructor(private readonly clock: Clock) {}

  /** Where the processor time goes. */
  cpu(seconds: number, signal: AbortSignal): Promise<Buffer> {
    return withSession(async (post) => {
      await post('Profiler.enable');
      await post('Profiler.setSamplingInterval', { interval: SAMPLING_US });
      await post('Profiler.start');
      await sleep(this.clock, seconds * 1000, signal);
      const { profile } = (await post('Profiler.stop')) as Profiler.StopReturnType;
      const durationNs = (profile.endTime - profile.startTime) * 1000;
      const types = [['samples', 'count'] as const, ['cpu', 'nanoseconds'] as const];
      return encodeProfile({ types, samples: cpuSamples(profile), durationNs });
    });
  }

  /** What was allocated in a second and is still in use. */
  heap(): Promise<Buffer> {
    return withSession(async (post) => {
      await post('HeapProfiler.startSampling');
      await sleep(this.clock, HEAP_MS);
      const { profile } = (await post('HeapProfiler.stopSampling')) as HeapProfiler.StopSamplingReturnType;
      return encodeProfile({ types: [['inuse_space', 'bytes']], samples: heapSamples(profile.head, []) });
    });
  }

  /** What keeps the event loop going: sockets, timers, requests to the file system. */
  resources(): Buffer {
    const counts = new Map<string, number>();
    for (const name of process.getActiveResourcesInfo()) counts.set(name, (counts.get(name) ?? 0) + 1);
    const samples = [...counts].map(([functionName, count]) => ({
      stack: [{ functionName, url: '', lineNumber: 0 }],
      values: [count],
    }));
    return encodeProfile({ types: [['resources', 'count']], samples });
  }

  /** Events of V8 and Node, for chrome://tracing and Perfetto. */
  trace(seconds: number, signal: AbortSignal): Promise<Buffer> {
    return withSession(async (post, session) => {
      const events: unknown[] = [];
      session.on('NodeTracing.dataCollected', ({ params }) => {
        if (events.length < TRACE_EVENTS_MAX) events.push(...params.value);
      });
      const completed = new Promise((resolve) => session.once('NodeTracing.tracingComplete', resolve));
      await post('NodeTracing.start', { traceConfig: { includedCategories: TRACE_CATEGORIES } });
      await sleep(this.clock, seconds * 1000, signal);
      await post('NodeTracing.stop');
      await completed;
      return Buffer.from(JSON.stringify({ traceEvents: events }));
    });
  }
}

type Post = (method: string, params?: object) => Promise<unknown>;

async function withSession<T>(work: (post: Post, session: Session) => Promise<T>): Promise<T> {
  const session = new Session();
  session.connect();
  const post: Post = (method, params) =>
    new Promise((resolve, reject) =>
      session.post(method, params, (error, result) => (error ? reject(error) : resolve(result))),
    );
  try {
    return await work(post, session);
  } finally {
    session.disconnect();
  }
}

function* cpuSamples({ nodes, samples = [], timeDeltas = [] }: Profiler.Profile): Generator<StackSample> {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const parents = new Map(nodes.flatMap(({ id, children = [] }) => children.map((child) => [child, id] as const)));
  const spent = new Map<number, { count: number; ns: number }>();
  samples.forEach((id, at) => {
    const { count, ns } = spent.get(id) ?? { count: 0, ns: 0 };
    spent.set(id, { count: count + 1, ns: ns + Math.max(0, timeDeltas[at] ?? 0) * 1000 });
  });
  for (const [id, { count, ns }] of spent) {
    const stack: Frame[] = [];
    for (let at: number | undefined = id; at !== undefined; at = parents.get(at)) stack.push(byId.get(at)!.callFrame);
    yield { stack, values: [count, ns] };
  }
}

function* heapSamples(node: HeapProfiler.SamplingHeapProfileNode, callers: readonly Frame[]): Generator<StackSample> {
  const stack = [node.callFrame, ...callers];
  if (node.selfSize > 0) yield { stack, values: [node.selfSize] };
  for (const child of node.children) yield* heapSamples(child, stack);
}
