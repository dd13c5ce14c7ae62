import type { IncomingMessage, ServerResponse } from 'node:http';
import { declareSize } from '@tribune/platform';
import type { HttpResponse } from './http-response';

type Dispatch = (request: IncomingMessage, response: ServerResponse) => void;

/** A full batch is dispatched at once, so that Node's backpressure reaches a client that pipelines requests. */
const REQUESTS_MAX = declareSize({ name: 'catalog-api.batchedRequests', default: 128, min: 2 });

/**
 * Dispatches the requests that arrive in one turn of the event loop together, in their order. Alternating between the kernel, the
 * parser and the pipeline for each one keeps the CPU's caches cold, and nearly doubles the time of a cached read under load.
 * Their encoded responses are sent together, too, so that a client with many connections is woken once.
 */
export class RequestBatch {
  private requests: HttpResponse[] = [];

  constructor(private readonly dispatch: Dispatch) {}

  add(response: HttpResponse): void {
    const size = this.requests.push(response);
    if (size === 1) setImmediate(this.flush);
    else if (REQUESTS_MAX.isReachedBy(size)) this.flush();
  }

  /** Call this before a connection is closed or refused, so that the requests which it has sent are not lost. */
  readonly flush = (): void => {
    const { requests } = this;
    if (requests.length === 0) return;
    this.requests = [];
    for (const response of requests) {
      response.hold();
      this.dispatch(response.req, response);
    }
    for (const response of requests) response.release();
  };
}
