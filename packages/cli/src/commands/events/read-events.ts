import type { HttpClient } from '@tribune/agent-client/http-client';
import type { AnswerOf, HttpApi, ParametersOf } from '@tribune/http-api';
import type { Event } from './event-rows';

export type EventPage = AnswerOf<HttpApi['GET /v1/events']>;
export type EventQuery = ParametersOf<'GET /v1/events'>;

/** Of one request. */
export const PAGE_MAX = 1_000;

export interface FoundEvents {
  readonly found: readonly Event[];
  /** The history lacks the period's changes before this time. */
  readonly completeSince: string | undefined;
}

/** The newest `limit` events from the oldest to the newest. */
export async function newestEvents(client: HttpClient, query: EventQuery, limit: number): Promise<FoundEvents> {
  const found: Event[] = [];
  for (let cursor: string | undefined; ;) {
    const asked = { ...query, cursor, limit: Math.min(limit - found.length, PAGE_MAX) };
    const { Events, Next, CompleteSince } = await client.ask('GET /v1/events', asked);
    found.push(...Events);
    if (Next === undefined || found.length >= limit) return { found: found.reverse(), completeSince: CompleteSince };
    cursor = Next;
  }
}

/** The events after a revision from the oldest to the newest, of which `page` has the newest. */
export async function eventsAfter(
  client: HttpClient,
  query: EventQuery,
  revision: number,
  page: EventPage,
): Promise<readonly Event[]> {
  const found: Event[] = [];
  for (let { Events, Next } = page; ;) {
    const later = Events.filter((event) => event.Revision > revision);
    found.push(...later);
    if (Next === undefined || later.length < Events.length) return found.reverse();
    ({ Events, Next } = await client.ask('GET /v1/events', { ...query, cursor: Next }));
  }
}
