import { withQuery, type Request, type Response } from './messages';

/** These routes end a page after a second, so the load of the machine decides where it ends. */
const PAGED_ROUTES = [
  { path: '/v1/events', items: 'Events', cursor: 'Next' },
  { path: '/v1/search', items: 'Results', cursor: 'Cursor' },
];

/** Follows the cursor of a paged route, and joins all pages into one response. A page that fails is returned alone. */
export async function allPages(request: Request, send: (page: Request) => Promise<Response>): Promise<Response> {
  const route = PAGED_ROUTES.find(({ path }) => path === request.target.split('?')[0]);
  if (!route) return send(request);
  const pages: Response[] = [];
  const items: unknown[] = [];
  let isFiltered: boolean | undefined;
  for (let query = ''; ;) {
    const page = await send({ ...request, target: withQuery(request.target, query) });
    if (page.status !== 200) return page;
    const content = JSON.parse(page.body);
    pages.push(page);
    items.push(...content[route.items]);
    isFiltered ||= content.ResultsFilteredByACLs;
    if (!content[route.cursor])
      return joined(pages, { ...content, [route.items]: items, ResultsFilteredByACLs: isFiltered });
    query = `cursor=${encodeURIComponent(content[route.cursor])}`;
  }
}

/** The headers are merged, because only a page that hides a row reports that it was filtered. */
const joined = (pages: readonly Response[], content: object): Response => ({
  ...pages[0]!,
  headers: Object.assign({}, ...pages.map(({ headers }) => headers)),
  body: JSON.stringify(content),
  hasCursors: pages.length > 1,
  bytes: Buffer.concat(pages.map(({ bytes }) => bytes)),
});

/** A gRPC watch sends a large event in several messages, and all but the last have `more`. */
export const hasMore = (message: any): boolean => (message?.more ?? message?.snapshot?.more) === true;

/** Returns the messages as they would be if no event had been divided. */
export const joinedParts = (messages: readonly unknown[]): unknown[] =>
  messages.reduce<unknown[]>(
    (events, next) => (hasMore(events.at(-1)) ? events.with(-1, merged(events.at(-1), next)) : [...events, next]),
    [],
  );

function merged(first: any, next: any): unknown {
  if (Array.isArray(first)) return [...first, ...(next ?? [])];
  if (typeof first !== 'object') return first ?? next;
  const members = Object.keys({ ...first, ...next }).map((key) => [key, merged(first[key], next?.[key])]);
  return { ...Object.fromEntries(members), more: next?.more };
}
