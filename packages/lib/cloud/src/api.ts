/** The parts that the JSON APIs of all clouds have in common. */
import { askRemote, jsonOf, textOf, withRetries, type RemoteRequest } from './remote';

/** A page has at least a hundred rows. */
const PAGES_MAX = 1_000;

/** Sends a request that may be repeated, and retries it after transient errors. */
export async function askJson<T>(request: RemoteRequest): Promise<T> {
  const text = await withRetries(async () => textOf(await askRemote(request)));
  return jsonOf<T>(text, `the response of ${request.url.origin}${request.url.pathname}`);
}

/** Appends a path to an endpoint, which can have one of its own. Empty parameters are left out. */
export function urlOf(endpoint: string, path: string, query: Readonly<Record<string, string | undefined>> = {}): URL {
  const url = new URL(endpoint.replace(/\/+$/, '') + path);
  for (const [name, value] of Object.entries(query)) if (value) url.searchParams.set(name, value);
  return url;
}

export const bearer = (token: string): Readonly<Record<string, string>> => ({ authorization: `Bearer ${token}` });

export interface Page<Row> {
  readonly rows: readonly Row[] | undefined;
  /** The token of the next page; the last page has none. */
  readonly next: string | undefined;
}

/** Collects all rows of a list. The token of the first page is ''. */
export async function allPages<Row>(read: (token: string) => Promise<Page<Row>>): Promise<readonly Row[]> {
  const rows: Row[] = [];
  const tokens = new Set<string>();
  for (let token = ''; !tokens.has(token);) {
    if (tokens.add(token).size > PAGES_MAX) throw new Error(`the list has more than ${PAGES_MAX} pages`);
    const page = await read(token);
    rows.push(...(page.rows ?? []));
    token = page.next ?? '';
  }
  return rows;
}
