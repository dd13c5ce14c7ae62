import { once } from 'node:events';
import { createServer } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { exchange } from '../lib/http.mjs';

/** Stands before Consul's agent, and gives a second command the responses that the first one got, so that their output can be equal. */
export class ReplayingAgent {
  #recorded = [];
  #writes = [];
  #isReplaying = false;
  #server = createServer((request, response) => void this.#serve(request, response));

  /** @param {string} base the URL of the real agent */
  constructor(base) {
    this.base = base;
  }

  async start() {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    this.address = `127.0.0.1:${this.#server.address().port}`;
  }

  stop() {
    this.#server.close().closeAllConnections();
  }

  /** Returns the outcomes of both commands, each with the writes that it has sent. */
  async compare(first, second) {
    this.#recorded = [];
    const outcomes = [];
    for (const command of [first, second]) {
      [this.#writes, this.#isReplaying] = [[], command === second];
      outcomes.push({ ...(await command()), writes: this.#writes });
    }
    return outcomes;
  }

  async #serve(request, response) {
    const { method, url: path } = request;
    const [body, url] = [await buffer(request), new URL(path, this.base)];
    url.searchParams.sort();
    const line = `${method} ${url.pathname}${url.search}`;
    if (method !== 'GET') this.#writes.push({ line, body: contentOf(body.toString()) });
    const at = this.#isReplaying ? this.#recorded.findIndex((one) => one.line === line) : -1;
    const headers = { 'X-Consul-Token': request.headers['x-consul-token'] ?? '' };
    const reply = at < 0 ? await exchange(this.base, { method, path, headers, body }) : this.#recorded.splice(at, 1)[0];
    if (!this.#isReplaying) this.#recorded.push({ line, ...reply });
    response.writeHead(reply.status ?? 502, reply.headers).end(reply.body);
  }
}

const isZero = (value) =>
  !value || (typeof value === 'object' && Object.keys(value).length === 0) || value === '0001-01-01T00:00:00Z';

/** Go writes out zero values, which mean the same as missing ones. */
function contentOf(text) {
  try {
    return JSON.parse(text, (_name, value) => (isZero(value) ? undefined : value));
  } catch {
    return text || undefined;
  }
}
