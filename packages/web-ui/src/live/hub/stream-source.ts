import { problemIn } from '../../api/problem';
import { EventReader, type ServerEvent } from './event-reader';
import type { ChangedRows } from '../messages';
import { headersOf, parametersOf, type SourceEnd, type SourceEvents, type SourceRequest } from './source';

/** The server sends a heartbeat each second. A silent connection is lost, or a proxy keeps the events. Milliseconds. */
const SILENCE_MS_MAX = 8_000;

interface Changes {
  readonly Changes: readonly ({ readonly Topic: string } & ChangedRows)[];
}

/** `/v1/watch`: everything that the topics contain, then each change. */
export class StreamSource {
  /** The last revision, from which it goes on after an interruption. */
  private seen = '';
  /** Topics whose snapshot has begun. */
  private readonly unfinished = new Set<string>();

  constructor(
    private readonly request: SourceRequest,
    private readonly events: SourceEvents,
  ) {}

  async run(signal: AbortSignal): Promise<SourceEnd> {
    const { topics } = this.request;
    if (this.unfinished.size > 0) this.seen = '';
    this.unfinished.clear();
    const query = new URLSearchParams(topics.map((topic) => ['topic', topic]));
    for (const [name, value] of parametersOf(this.request)) query.set(name, value);
    if (this.seen !== '') query.set('since', this.seen);
    const silence = new AbortController();
    const either = AbortSignal.any([signal, silence.signal]);
    let alarm = setTimeout(() => silence.abort(), SILENCE_MS_MAX);
    try {
      const response = await fetch(`/v1/watch?${query}`, { headers: headersOf(this.request), signal: either });
      if (!response.ok) return await this.refused(response);
      if (!response.headers.get('content-type')?.startsWith('text/event-stream')) return 'unsupported';
      const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader();
      const texts = new EventReader();
      for (let part = await reader.read(); !part.done; part = await reader.read()) {
        clearTimeout(alarm);
        alarm = setTimeout(() => silence.abort(), SILENCE_MS_MAX);
        for (const event of texts.read(part.value)) this.take(event);
      }
      return 'ended';
    } catch {
      // Nothing at all has arrived: events do not get through.
      return silence.signal.aborted && this.seen === '' ? 'unsupported' : 'ended';
    } finally {
      clearTimeout(alarm);
    }
  }

  private async refused(response: Response): Promise<SourceEnd> {
    if (response.status === 404 || response.status === 405) return 'unsupported';
    this.events.trouble(await problemIn(response, 'GET /v1/watch'));
    return 'ended';
  }

  private take({ event, data, id }: ServerEvent): void {
    // The end of a stream is no sign of life: the agent may have lost the leader.
    if (event === 'end') return;
    if (id !== '') this.seen = id;
    if (event === 'snapshot') this.snapshot(data);
    else if (event === 'change') this.change(JSON.parse(data) as Changes);
    else if (event === 'reset') this.seen = '';
    this.events.beat(Number(this.seen || 0));
  }

  /** Long ones come in several events. Their rows stay a text: the tabs read it, and this thread has less to do. */
  private snapshot(data: string): void {
    const { Topic: topic } = JSON.parse(`${data.slice(0, data.indexOf(',"Rows":['))}}`) as { readonly Topic: string };
    const isWhole = !this.unfinished.has(topic);
    const hasMore = data.endsWith('"More":true}');
    if (hasMore) this.unfinished.add(topic);
    else this.unfinished.delete(topic);
    this.events.changed({ type: 'rows', topic, isWhole, hasMore, text: data });
  }

  private change({ Changes }: Changes): void {
    for (const { Topic: topic, ...rows } of Changes)
      this.events.changed({ type: 'rows', topic, isWhole: false, hasMore: false, text: JSON.stringify(rows) });
  }
}
