/** HTTP/1.1 messages of the simplest form: an ASCII head, and a body of known length. Everything else is left to `node:http`. */
import { arePlain } from '@tribune/platform/http';

export interface ShortRequest {
  readonly method: string;
  readonly path: string;
  /** Names and values alternate. With a body, they include its `Content-Length`. */
  readonly headers: readonly string[];
  readonly body?: Buffer | undefined;
}

export interface ShortResponse {
  readonly head: { readonly statusCode: number; readonly statusMessage: string; readonly rawHeaders: string[] };
  readonly body: Buffer;
}

const TARGET = /^[\x21-\x7e]+$/;
const STATUS_LINE = /^HTTP\/1\.1 [2-5]\d\d /;
const CONTENT_LENGTH = /\r\ncontent-length: (\d+)\r\n/i;
const OTHER_FRAMING = /\r\n(?:transfer-encoding:|connection: close)/i;

/** Returns undefined if the request, or the response that it asks for, has another form. */
export function encodeShortRequest({ method, path, headers, body }: ShortRequest): Buffer | undefined {
  if (method === 'HEAD' || !TARGET.test(path) || !arePlain(headers)) return undefined;
  let head = `${method} ${path} HTTP/1.1\r\n`;
  for (let at = 0; at < headers.length; at += 2) head += `${headers[at]}: ${headers[at + 1]}\r\n`;
  head += '\r\n';
  // The server would read surplus bytes as another request.
  if (OTHER_FRAMING.test(head) || (contentLengthIn(head) ?? 0) !== (body?.length ?? 0)) return undefined;
  const bytes = Buffer.from(head, 'latin1');
  return body ? Buffer.concat([bytes, body]) : bytes;
}

/** Returns undefined unless the bytes are exactly one response, after which the connection stays open. */
export function decodeShortResponse(bytes: Buffer): ShortResponse | undefined {
  const headEnd = bytes.indexOf('\r\n\r\n');
  if (headEnd < 0) return undefined;
  const [head, body] = [bytes.toString('latin1', 0, headEnd + 2), bytes.subarray(headEnd + 4)];
  if (!STATUS_LINE.test(head) || OTHER_FRAMING.test(head) || contentLengthIn(head) !== body.length) return undefined;
  const lines = head.split('\r\n');
  const rawHeaders: string[] = [];
  for (const line of lines.slice(1, -1)) {
    const colon = line.indexOf(': ');
    if (colon < 1) return undefined;
    rawHeaders.push(line.slice(0, colon), line.slice(colon + 2));
  }
  return { head: { statusCode: Number(head.slice(9, 12)), statusMessage: lines[0]!.slice(13), rawHeaders }, body };
}

function contentLengthIn(head: string): number | undefined {
  const digits = CONTENT_LENGTH.exec(head)?.[1];
  return digits === undefined ? undefined : Number(digits);
}
