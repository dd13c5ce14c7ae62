import type { Agent } from 'node:http';
import { ACL_KINDS } from '@tribune/acl';
import { askForWhole } from '@tribune/pipeline/forwarding';
import { CERTIFICATE_ROOT, FEDERATION_STATE } from '@tribune/model';
import { anySignal, declareSize, sleep, timeLimit, type Clock } from '@tribune/platform';
import { encodeChunks, StateMachine, type EntryRow, type View } from '@tribune/state-store';
import { REPLICATED_CONFIG } from './correction';

/** An object of the primary. Lists of ACL objects have no rows: those that have changed are asked for by their IDs. */
interface Item {
  readonly id: string;
  readonly index: number;
  readonly row?: EntryRow | undefined;
}

/** One list of the primary, which one blocking query follows. */
interface Part {
  readonly name: string;
  readonly isListedWhole: boolean;
  index: number;
  items: ReadonlyMap<string, Item>;
}

const PATH = '/v1/internal/replication';
const ANSWER_BYTES_MAX = 256 << 20;
const WAIT = '60s';
/** The wait, what Consul adds to it, and time for a long list. Milliseconds. */
const ANSWER_MS_MAX = 120_000;
/** Consul sends the whole list after each change, so changes are gathered: for this long, or as long as the last list has taken. */
const PAUSE_MS = 50;
const BATCH_IDS = declareSize({ name: 'federation.consulBatchIds', default: 512, min: 2 });

/** A copy of what a secondary datacenter replicates from a primary that Consul runs, in the rows that Tribune stores. */
export class ConsulCopy {
  private readonly machine = new StateMachine();
  private readonly parts: readonly Part[];

  constructor(
    private readonly agent: Agent,
    private readonly token: string,
    kinds: ReadonlySet<string>,
    private readonly clock: Clock,
  ) {
    const wanted = [
      ...(['policy', 'role', 'token'] as const).filter((name) => kinds.has(ACL_KINDS[name])),
      ...(REPLICATED_CONFIG.some((kind) => kinds.has(kind)) ? ['config'] : []),
      ...(kinds.has(CERTIFICATE_ROOT) ? ['roots'] : []),
      ...(kinds.has(FEDERATION_STATE) ? ['gateways'] : []),
    ];
    this.parts = wanted.map((name) => ({ name, isListedWhole: !(name in ACL_KINDS), index: 0, items: new Map() }));
  }

  get view(): View {
    return this.machine.view;
  }

  /** Runs `work` when the copy is complete, and keeps it current meanwhile. Rejects when it no longer is. */
  async follow(signal: AbortSignal, work: (signal: AbortSignal) => Promise<void>): Promise<void> {
    const ended = new AbortController();
    const either = anySignal([signal, ended.signal]);
    try {
      await Promise.all(this.parts.map((part) => this.refresh(part, either)));
      this.publish();
      await Promise.race([work(either), ...this.parts.map((part) => this.watch(part, either))]);
    } catch (error) {
      if (!signal.aborted) throw error;
    } finally {
      ended.abort();
    }
  }

  private async watch(part: Part, signal: AbortSignal): Promise<void> {
    const { clock } = this;
    while (!signal.aborted) {
      const { index } = part;
      await this.refresh(part, signal);
      const startedMs = clock.monotonicMs();
      if (part.index !== index) this.publish();
      await sleep(clock, Math.max(PAUSE_MS, 4 * (clock.monotonicMs() - startedMs)), signal);
    }
  }

  private async refresh(part: Part, signal: AbortSignal): Promise<void> {
    const kinds = part.name === 'config' ? REPLICATED_CONFIG.map((kind) => `&kind=${kind}`).join('') : '';
    const { items, index } = await this.ask(`${part.name}?index=${part.index}&wait=${WAIT}${kinds}`, signal);
    if (index < part.index) throw new Error('the primary datacenter was restored or replaced');
    const next = new Map<string, Item>();
    const changed: string[] = [];
    for (const item of items) {
      const known = part.isListedWhole ? item : part.items.get(item.id);
      if (known?.index === item.index) next.set(item.id, known);
      else changed.push(item.id);
    }
    for (const ids of BATCH_IDS.batches(changed)) {
      const batch = await this.ask(part.name, signal, ids);
      for (const item of batch.items) next.set(item.id, item);
    }
    part.items = next;
    part.index = index;
  }

  private async ask(
    path: string,
    outer: AbortSignal,
    ids?: readonly string[],
  ): Promise<{ readonly items: readonly Item[]; readonly index: number }> {
    const { signal, end } = timeLimit(outer, ANSWER_MS_MAX);
    const headers = { 'X-Consul-Token': this.token };
    const question = { method: ids ? 'POST' : 'GET', path: `${PATH}/${path}`, headers, signal };
    const asked = askForWhole(this.agent, { ...question, body: ids && JSON.stringify(ids) }, ANSWER_BYTES_MAX);
    const answer = await asked.finally(end);
    if (!answer.body) throw new Error('a list of the primary datacenter is too long, or incomplete');
    if (answer.status !== 200) throw new Error(answer.body.toString());
    return { items: JSON.parse(answer.body.toString()) as Item[], index: Number(answer.headers['x-consul-index']) };
  }

  /** Followers of the view get the rows that differ from before. */
  private publish(): void {
    const rows = this.parts.flatMap(({ items }) => [...items.values()].flatMap(({ row }) => row ?? []));
    const builder = this.machine.restore(this.machine.revision + 1);
    for (const chunk of encodeChunks(rows.map((row) => ({ table: 'entries', op: 'put', row })))) builder.push(chunk);
    builder.finish();
  }
}
