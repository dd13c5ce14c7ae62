import type { KeptAnswer, OutageCopy } from '@tribune/forwarding';
import { chain, keyOf } from '@tribune/pipeline';
import { BoundedMap, ownedBuffer, type Clock } from '@tribune/platform';
import type { Permit, Permits } from '@tribune/replica';
import type { View } from '@tribune/state-store';
import { acceptedAgeS } from './cache-control';
import type { Call } from './call';
import { acceptsGzip } from './gzip';

interface Entry {
  readonly answer: KeptAnswer;
  /** The entry is void when the token changes. */
  readonly permit: Permit;
  /** On the monotonic clock. */
  readonly receivedMs: number;
}

const ENTRIES_MAX = 1_024;
const BYTES_MAX = 16 << 20;
const NOT_IN_KEY: ReadonlySet<string> = new Set(['index', 'wait', 'token']);

/** The last responses to `?cached` requests that a client agent has passed on to servers. It gives them only when servers fail. */
export class OutageCache {
  private readonly entries = new BoundedMap<string, Entry>({ sizeMax: ENTRIES_MAX, weightMax: BYTES_MAX });

  constructor(
    private readonly permits: Permits,
    private readonly view: Pick<View, 'disconnectedMs'>,
    private readonly clock: Pick<Clock, 'monotonicMs'>,
  ) {}

  /** Undefined for requests without `?cached`. Throws an `AccessError` if `down_policy` refuses the token. */
  copyFor(call: Call): OutageCopy | undefined {
    const { method, query, caller } = call;
    if (method !== 'GET' || query.size === 0 || !query.has('cached')) return undefined;
    const isGzipped = acceptsGzip(call.header('accept-encoding'));
    // A prepared query can sort by the address of its client.
    const key = keyOf(call, 'client', JSON.stringify([query.canonical(NOT_IN_KEY), isGzipped]));
    const permit = this.permits.get(caller, undefined, 'cached');
    return {
      isPreferred: () => this.view.disconnectedMs > 0,
      keep: (answer) => void chain(permit, (granted) => granted && this.keep(key, answer, granted)),
      recall: () => this.recall(key, call),
    };
  }

  private keep(key: string, answer: KeptAnswer, permit: Permit): void {
    const owned = { ...answer, body: ownedBuffer(answer.body) };
    this.entries.set(key, { answer: owned, permit, receivedMs: this.clock.monotonicMs() }, answer.body.length);
  }

  /** A blocking query gets nothing: its client would repeat it at once. */
  private recall(key: string, call: Call): ReturnType<OutageCopy['recall']> {
    const entry = this.entries.get(key);
    if (!entry?.permit.isCurrent || Number(call.query.get('index')) > 0) return undefined;
    const ageS = (this.clock.monotonicMs() - entry.receivedMs) / 1000;
    return ageS <= acceptedAgeS(call) ? { answer: entry.answer, ageS: Math.floor(ageS) } : undefined;
  }
}
