import type { IncomingMessage, ServerResponse } from 'node:http';
import { noteBuffer } from '@tribune/platform';
import { inviteBody } from '@tribune/platform/http';
import { HttpError } from '@tribune/platform/http-error';
import { LARGE_BODY_BYTES, largeBodies } from './large-bodies';

const NOTHING = Buffer.alloc(0);

/**
 * Reads a body and limits the bytes that arrive, not only `Content-Length`: a chunked body has no length, and Consul 1.8.7
 * accepted 400 MB in this way.
 */
export function readBody(
  request: IncomingMessage,
  response: ServerResponse,
  bytesMax: number,
  tooLarge: (bytes: number) => string = (size) => `Request body(${size} bytes) too large, max size: ${bytesMax} bytes.`,
): Promise<Buffer> {
  const announced = Number(request.headers['content-length'] ?? NaN);
  if (announced > bytesMax) return Promise.reject(new HttpError(413, tooLarge(announced)));
  if (announced === 0 || (Number.isNaN(announced) && request.headers['transfer-encoding'] === undefined)) {
    return Promise.resolve(NOTHING);
  }
  if (request.destroyed) return Promise.reject(new HttpError(400, 'Request body was cut off'));
  inviteBody(request, response);
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let size = 0;
    request.on('data', (chunk: Buffer) => {
      size += chunk.length;
      if (size <= bytesMax) chunks.push(chunk);
      else {
        request.removeAllListeners('data');
        request.pause();
        reject(new HttpError(413, tooLarge(size)));
      }
    });
    request.on('end', () => {
      const body = chunks.length === 1 ? chunks[0]! : Buffer.concat(chunks.splice(0), size);
      noteBuffer(size);
      resolve(size < LARGE_BODY_BYTES ? body : inTurn(body, response));
    });
    request.on('error', (error) => reject(new HttpError(400, 'Request body was cut off', { cause: error })));
    // `close` follows every request, and creating an error costs more than the rest of this function.
    request.on('close', () => {
      if (!request.readableEnded) reject(new HttpError(400, 'Request body was cut off'));
    });
  });
}

async function inTurn(body: Buffer, response: ServerResponse): Promise<Buffer> {
  if (await largeBodies.turn(body.length, response)) return body;
  throw new HttpError(400, 'Request body was cut off');
}
