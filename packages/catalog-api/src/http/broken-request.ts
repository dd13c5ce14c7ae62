import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { answeringTo, escapedTarget } from './inner-connection';

/** Error of Node's parser. */
export interface ParserError extends Error {
  readonly code?: string;
  readonly rawPacket?: Buffer;
}

const REQUEST_LINE = /^([!#$%&'*+.^_`|~0-9A-Za-z-]+) (\S+) HTTP\/1\.[01]\r?\n/;

/** Method and target of a valid request whose method Node does not support. */
export function unknownMethod(error: ParserError): { readonly method: string; readonly target: string } | undefined {
  if (error.code !== 'HPE_INVALID_METHOD' || !error.rawPacket) return undefined;
  const line = REQUEST_LINE.exec(error.rawPacket.toString('latin1', 0, 8_192));
  return line ? { method: line[1]!, target: line[2]! } : undefined;
}

/** Writes a response directly to a connection after a parser error, and closes it. */
export function refuse(socket: Socket, statusLine: string, sentence: string, headers = ''): void {
  if (socket.destroyed || !socket.writable) return void socket.destroy();
  const head = `HTTP/1.1 ${statusLine}\r\n${headers}Content-Type: text/plain; charset=utf-8\r\nConnection: close\r\n\r\n`;
  socket.end(head + sentence, () => socket.destroy());
}

/** The status line for a parser error. */
export function statusOf(error: ParserError): string {
  if (error.code === 'HPE_HEADER_OVERFLOW') return '431 Request Header Fields Too Large';
  if (error.code === 'ERR_HTTP_REQUEST_TIMEOUT') return '408 Request Timeout';
  return '400 Bad Request';
}

/**
 * Go accepts unescaped UTF-8 in a request line (`curl http://…/v1/kv/ç` sends it); Node's parser does not. Returns a new
 * connection for this request only, with an escaped target. Undefined for other errors, and if the request did not arrive in
 * one piece: the parser has dropped the earlier pieces.
 */
export function revived(error: ParserError, socket: Socket): Duplex | undefined {
  if (error.code !== 'HPE_INVALID_URL' || !error.rawPacket) return undefined;
  const head = error.rawPacket.toString('latin1');
  const line = /^([A-Z]+) (\S*[\x80-\xff]\S*) (HTTP\/1\.[01])\r\n/.exec(head);
  if (!line || !isWhole(head)) return undefined;
  const [whole, method, target, version] = line as unknown as [string, string, string, string];
  const rest = head.slice(whole.length).replace(/^connection:[^\r]*\r\n/im, '');
  const inner = answeringTo(socket);
  inner.push(`${method} ${escapedTarget(target)} ${version}\r\nConnection: close\r\n${rest}`, 'latin1');
  return inner;
}

function isWhole(request: string): boolean {
  const end = request.indexOf('\r\n\r\n');
  if (end < 0) return false;
  const head = request.slice(0, end);
  if (/^transfer-encoding:/im.test(head)) return false;
  const announced = Number(/^content-length:\s*(\d+)/im.exec(head)?.[1] ?? 0);
  return request.length - end - 4 === announced;
}
