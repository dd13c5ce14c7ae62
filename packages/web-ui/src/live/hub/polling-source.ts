import { problemIn } from '../../api/problem';
import { PolledRows, polledTopic } from './polled-topic';
import { headersOf, parametersOf, type SourceEnd, type SourceEvents, type SourceRequest } from './source';

/** A browser has six connections to an agent: this many may wait for changes. Further topics are asked again and again. */
const WAITING_MAX = 2;
const AGAIN_MS = 3_000;
/** Sign of life, while nothing changes. Milliseconds. */
const PING_MS = 2_000;

const pause = (ms: number, signal: AbortSignal): Promise<void> =>
  new Promise((resolve) => {
    const timer = setTimeout(resolve, ms);
    signal.addEventListener('abort', () => (clearTimeout(timer), resolve()), { once: true });
  });

/** Blocking queries, for agents and proxies without event streams. Ends with the first request that fails. */
export async function pollingSource(
  request: SourceRequest,
  events: SourceEvents,
  signal: AbortSignal,
): Promise<SourceEnd> {
  const over = new AbortController();
  const either = AbortSignal.any([signal, over.signal]);
  let revision = 0;
  const get = async (url: string): Promise<Response> => {
    const parameters = parametersOf(request);
    const place = parameters.size === 0 ? '' : `${url.includes('?') ? '&' : '?'}${parameters}`;
    const response = await fetch(url + place, { headers: headersOf(request), signal: either, cache: 'no-store' });
    if (response.ok || response.status === 404) return response;
    events.trouble(await problemIn(response, `GET ${url}`));
    throw new Error(response.statusText);
  };
  const follow = async (topic: string, at: number): Promise<void> => {
    const { path, rows } = polledTopic(topic);
    const known = new PolledRows(topic);
    for (let index = 0; !either.aborted;) {
      const waits = at < WAITING_MAX && index > 0;
      const response = await get(`${path}${path.includes('?') ? '&' : '?'}${waits ? `index=${index}&wait=60s` : ''}`);
      const answer: unknown = response.ok ? await response.json() : null;
      const text = JSON.stringify(known.update(rows(answer)));
      events.changed({ type: 'rows', topic, isWhole: index === 0, hasMore: false, text });
      const next = Number(response.headers.get('x-consul-index') ?? 0);
      // As for every blocking query: an index that goes back starts anew.
      index = next < index ? 0 : Math.max(1, next);
      revision = Math.max(revision, index);
      events.beat(revision);
      if (at >= WAITING_MAX) await pause(AGAIN_MS, either);
    }
  };
  const ping = async (): Promise<void> => {
    while (!either.aborted) {
      await get('/v1/status/leader');
      events.beat(revision);
      await pause(PING_MS, either);
    }
  };
  await Promise.race([...request.topics.map(follow), ping()]).catch(() => undefined);
  over.abort();
  return 'ended';
}
