import { Metadata, status, type handleUnaryCall, type ServerUnaryCall } from '@grpc/grpc-js';
import { parseGoDuration } from '@tribune/http-api';
import { messageOf, unmappedAddress } from '@tribune/platform';
import { RefusedCall } from '../http/server-api';
import type { Meta, ReadOptions } from '../structures/read-options';

/** What the metadata of a call says about it. */
export type CallOptions = Pick<
  ReadOptions,
  'Token' | 'AllowStale' | 'RequireConsistent' | 'MinQueryIndex' | 'MaxQueryTime'
>;

type Answer = (options: CallOptions, signal: AbortSignal, address: string) => Promise<readonly [object, Meta?]>;

/** A call with one answer. Its metadata has the access token and how long to wait, and that of the answer the index. */
export const answeredCall =
  <Request>(answerTo: (request: Request) => Answer): handleUnaryCall<Request, object> =>
  (call, done) => {
    const aborter = new AbortController();
    call.on('cancelled', () => aborter.abort());
    answerTo(call.request)(optionsOf(call), aborter.signal, unmappedAddress(call.getPeer())).then(
      ([answer, meta]) => {
        if (meta) call.sendMetadata(metadataOf(meta));
        done(null, answer);
      },
      (error: unknown) => done({ code: codeOf(error), details: messageOf(error) }),
    );
  };

function optionsOf({ metadata }: ServerUnaryCall<unknown, object>): CallOptions {
  const given = (name: string): string => String(metadata.get(name)[0] ?? '');
  return {
    Token: given('x-consul-token'),
    AllowStale: given('allow-stale') === 'true',
    RequireConsistent: given('require-consistent') === 'true',
    MinQueryIndex: Number(given('min-query-index')),
    MaxQueryTime: parseGoDuration(given('max-query-time')) ?? 0,
  };
}

/** Consul spells the names of a response's metadata without hyphens, unlike those of a request. */
function metadataOf({ Index = 1, LastContact = 0, KnownLeader = true, ResultsFilteredByACLs = false }: Meta): Metadata {
  const metadata = new Metadata();
  metadata.set('index', String(Index));
  metadata.set('knownleader', String(KnownLeader));
  metadata.set('resultsfilteredbyacls', String(ResultsFilteredByACLs));
  metadata.set('lastcontact', `${LastContact}ns`);
  return metadata;
}

const CODES: Readonly<Record<number, status>> = {
  403: status.PERMISSION_DENIED,
  404: status.NOT_FOUND,
  429: status.RESOURCE_EXHAUSTED,
};

const codeOf = (error: unknown): status =>
  error instanceof RefusedCall ? (CODES[error.status] ?? status.UNKNOWN) : status.UNAVAILABLE;
