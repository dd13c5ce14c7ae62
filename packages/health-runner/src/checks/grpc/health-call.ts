/** One call of `grpc.health.v1.Health/Check`. It needs no channel of grpc-js, which cannot give up a connection that hangs. */
import type { IncomingHttpHeaders } from 'node:http2';
import type { Socket } from 'node:net';
import { percentDecode } from '@tribune/platform/http';
import { framed, loadService, RpcStatus } from '@tribune/protocol';
import type { Attempt } from '../connection/attempt';
import { CLOSED, http2Session } from '../connection/http2-session';

export interface HealthCall {
  readonly service: string;
  readonly authority: string;
  readonly useTls: boolean;
  readonly timeoutMs: number;
}

export type Outcome = { readonly serving: string } | { readonly code: RpcStatus; readonly details: string };

/** A response has two bytes. */
const RESPONSE_BYTES_MAX = 64 << 10;
/** A message follows a flag for compression, and its length. */
const PREFIX_BYTES = 5;
/** gRPC's codes for the responses of a proxy. */
const CODES: Readonly<Record<string, RpcStatus>> = {
  ...{ 400: RpcStatus.INTERNAL, 401: RpcStatus.UNAUTHENTICATED, 403: RpcStatus.PERMISSION_DENIED },
  ...{ 404: RpcStatus.UNIMPLEMENTED, 429: RpcStatus.UNAVAILABLE, 502: RpcStatus.UNAVAILABLE },
  ...{ 503: RpcStatus.UNAVAILABLE, 504: RpcStatus.UNAVAILABLE },
};

const method = () => loadService('grpc.health.v1.Health').definition.Check!;

/** Rejects if the connection or the stream ends before the response does. */
export const callHealth = (attempt: Attempt, socket: Socket, call: HealthCall): Promise<Outcome> =>
  attempt.step((resolve, reject) => {
    const stream = http2Session(attempt, socket, reject).request(fieldsOf(call));
    const fields: IncomingHttpHeaders = {};
    const chunks: Buffer[] = [];
    let bytes = 0;
    const note = (more: IncomingHttpHeaders): void => void Object.assign(fields, more);
    stream.on('response', note).on('trailers', note);
    stream.on('data', (chunk: Buffer) => {
      if ((bytes += chunk.length) <= RESPONSE_BYTES_MAX) return void chunks.push(chunk);
      resolve(failureOf(fields) ?? { code: RpcStatus.RESOURCE_EXHAUSTED, details: 'the response is too long' });
      stream.destroy();
    });
    stream.on('end', () => {
      const outcome = failureOf(fields) ?? (fields['grpc-status'] === '0' && outcomeOf(Buffer.concat(chunks)));
      if (outcome) resolve(outcome);
      else reject(CLOSED);
    });
    stream.on('error', reject).on('close', () => reject(CLOSED));
    stream.end(framed(method().requestSerialize({ service: call.service })));
  });

const fieldsOf = ({ authority, useTls, timeoutMs }: HealthCall): Record<string, string> => ({
  ':method': 'POST',
  ':scheme': useTls ? 'https' : 'http',
  ':authority': authority,
  ':path': method().path,
  'content-type': 'application/grpc',
  'user-agent': 'grpc-node',
  te: 'trailers',
  // It may have eight digits.
  'grpc-timeout': timeoutMs < 1e8 ? `${timeoutMs}m` : `${Math.ceil(timeoutMs / 1000)}S`,
});

function failureOf(fields: IncomingHttpHeaders): Outcome | undefined {
  const code = Number(fields['grpc-status'] ?? RpcStatus.OK);
  const message = String(fields['grpc-message'] ?? '');
  if (code !== 0) return { code, details: percentDecode(message)?.text ?? message };
  const status = String(fields[':status'] ?? 200);
  if (status === '200') return undefined;
  return {
    code: CODES[status] ?? RpcStatus.UNKNOWN,
    details: `unexpected HTTP status code received from server: ${status}`,
  };
}

function outcomeOf(body: Buffer): Outcome {
  if (body.length < PREFIX_BYTES || body.readUInt32BE(1) !== body.length - PREFIX_BYTES)
    return { code: RpcStatus.INTERNAL, details: 'the response does not have exactly one message' };
  try {
    const message = body.subarray(PREFIX_BYTES);
    const { status } = method().responseDeserialize(body[0] === 0 ? message : unpacked(message));
    return { serving: String(status) };
  } catch {
    return { code: RpcStatus.INTERNAL, details: 'the response has an invalid message' };
  }
}

/** Some servers compress although nobody has asked for it. */
const unpacked = (message: Buffer): Buffer =>
  (require('node:zlib') as typeof import('node:zlib')).unzipSync(message, { maxOutputLength: RESPONSE_BYTES_MAX });
