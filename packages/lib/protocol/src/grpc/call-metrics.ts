import type { IncomingHttpHeaders, ServerHttp2Stream } from 'node:http2';
import { status, type MethodDefinition, type Server } from '@grpc/grpc-js';
import {
  systemClock,
  type Count,
  type FastCounterVec,
  type Latencies,
  type Metrics,
  type Observations,
} from '@tribune/platform';
import { http2ServersOf } from './http2-sessions';

type Definition = Pick<MethodDefinition<unknown, unknown>, 'path' | 'requestStream' | 'responseStream'>;

/** Any client can invent paths, so those share one series. */
const UNKNOWN: Definition = { path: '/unknown/unknown', requestStream: true, responseStream: true };

/** Counts calls when they end. It watches their HTTP/2 streams, and so also sees those that reach no handler. */
export class CallMetrics {
  private readonly calls: FastCounterVec<'service' | 'method' | 'status'>;
  private readonly seconds: Latencies<'service' | 'method'>;

  constructor(metrics: Metrics) {
    this.calls = metrics.fastCounterVec(
      'tribune_catalog_api_grpc_calls_total',
      'Ended gRPC calls by method and status',
    );
    this.seconds = metrics.latencies('tribune_catalog_api_grpc_call_seconds', 'Latency of unary gRPC calls by method');
  }

  /** It must be called once the server listens. */
  follow(server: Server, definitions: readonly Definition[]): void {
    const methods = new Map(definitions.map((one) => [one.path, this.recorderOf(one)]));
    const unknown = this.recorderOf(UNKNOWN);
    for (const http2 of http2ServersOf(server))
      http2.prependListener('stream', (stream: ServerHttp2Stream, headers: IncomingHttpHeaders) => {
        const record = methods.get(headers[':path'] ?? '') ?? unknown;
        const startedMs = systemClock.monotonicMs();
        stream.on('close', () => record(statusOf(stream), systemClock.monotonicMs() - startedMs));
      });
  }

  /** The series of a method begin with its first call. Streams are not timed, because the client chooses their duration. */
  private recorderOf({ path, requestStream, responseStream }: Definition): (code: status, elapsedMs: number) => void {
    const [, service = '', method = ''] = path.split('/');
    const counts: Partial<Record<status, Count>> = {};
    let durations: Observations | undefined;
    return (code, elapsedMs) => {
      (counts[code] ??= this.calls.of({ service, method, status: status[code] })).count++;
      if (requestStream || responseStream) return;
      (durations ??= this.seconds.of({ service, method })).observe(elapsedMs / 1000);
    };
  }
}

/** A call that fails at once has its status among the headers. One without any status was given up by its client. */
const statusOf = ({ sentTrailers, sentHeaders }: ServerHttp2Stream): status =>
  Number((sentTrailers ?? sentHeaders)?.['grpc-status'] ?? status.CANCELLED);
