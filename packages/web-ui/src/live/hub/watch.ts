import { notResponding, problemIn, type Problem } from '../../api/problem';
import type { ChangedRows, RowsMessage, Sender } from '../messages';
import { EventReader, type ServerEvent } from './event-reader';

const REQUEST = 'GET /v1/watch';
/**
 * A stream has a heartbeat each second. A poll can take longer, because an agent waits for its servers before it says why it cannot
 * respond. Milliseconds.
 */
const SILENCE_MS_MAX = { stream: 8_000, poll: 20_000 };

/** A server of 0.6.0 does not end a poll. It is ended this long after its heartbeat. Milliseconds. */
const POLL_END_MS = 100;

/** A stream stays open. A poll ends as soon as it has delivered all changes, so it also passes a proxy that buffers responses. */
export type Way = 'stream' | 'poll';

export interface WatchEvents {
  /** The agent has accepted the request. */
  accepted(): void;
  rows(message: RowsMessage): void;
  /** The rows that follow belong to this history. */
  history(history: string): void;
  /** The agent has sent rows or a heartbeat. */
  heard(): void;
}

export interface WatchEnd {
  /** The cluster had a leader, and the events got through. */
  readonly hadHeartbeat: boolean;
  /** The request was given up because nothing arrived. */
  readonly wasSilent: boolean;
  readonly problem: Problem | undefined;
}

interface Changes {
  readonly Changes: readonly ({ readonly Topic: string } & ChangedRows)[];
}

/** `/v1/watch`: everything that the topics contain, then each change. Each request continues where the last one has ended. */
export class Watch {
  /** 0 until all snapshots have arrived. */
  revision = 0;
  history: string | undefined;
  /** Topics whose snapshot has begun. */
  private readonly unfinished = new Set<string>();

  constructor(
    private readonly sender: Sender,
    private readonly topics: readonly string[],
    private readonly events: WatchEvents,
  ) {}

  /** Sends one request. It aborts `request` itself if the agent falls silent. */
  async run(way: Way, request: AbortController): Promise<WatchEnd> {
    let [hadHeartbeat, wasSilent] = [false, false];
    let problem: Problem | undefined;
    const giveUp = (): void => {
      wasSilent = true;
      request.abort();
    };
    let alarm = setTimeout(giveUp, SILENCE_MS_MAX[way]);
    let ending: ReturnType<typeof setTimeout> | undefined;
    try {
      const response = await this.send(way, request.signal);
      if (!response.ok) return { hadHeartbeat, wasSilent, problem: await problemIn(response, REQUEST) };
      this.events.accepted();
      const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader();
      const texts = new EventReader();
      for (let part = await reader.read(); !part.done; part = await reader.read()) {
        clearTimeout(alarm);
        alarm = setTimeout(giveUp, SILENCE_MS_MAX[way]);
        for (const event of texts.read(part.value)) {
          request.signal.throwIfAborted();
          hadHeartbeat ||= event.data === '';
          this.take(event);
        }
        if (way === 'poll' && hadHeartbeat && this.revision > 0)
          ending ??= setTimeout(() => request.abort(), POLL_END_MS);
      }
    } catch {
      if (!request.signal.aborted) problem = notResponding(REQUEST);
    } finally {
      clearTimeout(alarm);
      clearTimeout(ending);
    }
    return { hadHeartbeat, wasSilent, problem };
  }

  private send(way: Way, signal: AbortSignal): Promise<Response> {
    const { secret, place } = this.sender;
    if (this.unfinished.size > 0) this.revision = 0;
    this.unfinished.clear();
    const query = new URLSearchParams({ ...place, history: this.history ?? '' });
    for (const topic of this.topics) query.append('topic', topic);
    if (this.revision > 0) query.set('since', String(this.revision));
    if (way === 'poll') query.set('once', '');
    // The agent does not count pages among those who watch a key.
    const headers = { 'X-Tribune-Ui': '1', ...(secret !== '' && { 'X-Consul-Token': secret }) };
    return fetch(`/v1/watch?${query}`, { headers, signal, cache: 'no-store' });
  }

  private take({ event, data, id }: ServerEvent): void {
    // The end of a stream is no sign of life: the agent may have lost the leader.
    if (event === 'end') return;
    if (event === 'history' || event === 'reset') {
      this.revision = 0;
      this.unfinished.clear();
      if (event === 'history') this.events.history((this.history = (JSON.parse(data) as { History: string }).History));
      return;
    }
    if (id !== '') this.revision = Number(id);
    if (event === 'snapshot') this.snapshot(data);
    else if (event === 'change') this.change(JSON.parse(data) as Changes);
    this.events.heard();
  }

  /** Long ones come in several events. Their rows stay a text: the tabs read it, and this thread has less to do. */
  private snapshot(data: string): void {
    const { Topic: topic } = JSON.parse(`${data.slice(0, data.indexOf(',"Rows":['))}}`) as { readonly Topic: string };
    const isWhole = !this.unfinished.has(topic);
    const hasMore = data.endsWith('"More":true}');
    if (hasMore) this.unfinished.add(topic);
    else this.unfinished.delete(topic);
    this.events.rows({ type: 'rows', topic, isWhole, hasMore, text: data });
  }

  private change({ Changes }: Changes): void {
    for (const { Topic: topic, ...rows } of Changes)
      this.events.rows({ type: 'rows', topic, isWhole: false, hasMore: false, text: JSON.stringify(rows) });
  }
}
