import type { ClientRequest } from 'node:http';
import { reportMissingInternal } from '../internals/missing-internal';

/** A longer head goes to Node's parser as it is, which refuses it. */
const HEAD_BYTES_MAX = 64 << 10;
const INFORMATIONAL = /^HTTP\/\S+ +1(?!01)\d\d/;
/** The head of a final response that needs no repair, unless it names the length of its body twice. */
const EXACT = /^HTTP\/1\.[01] [2-5]\d\d[^\r\n]*\r\n(?:[!-9;-~]+:[^\r\n]*\r\n)*\r\n/;
const LENGTHS = /\n(?:content-length|transfer-encoding):/gi;

/**
 * Makes a request accept the inexact answers that Go's client accepts, such as those of a shell script behind `nc`. Use it only for a request
 * with a connection of its own, where a wrong guess about the end of the answer cannot affect another one.
 */
export function acceptSloppyAnswer(request: ClientRequest): ClientRequest {
  return request.once('socket', (socket) => {
    const parsers = socket.listeners('data');
    if (parsers.length === 0)
      return reportMissingInternal(
        "the HTTP client's data listener",
        'checks and watch handlers refuse inexact HTTP responses',
      );
    const parse = (bytes: Buffer): void => {
      for (const parser of parsers)
        if (bytes.length > 0 && !socket.destroyed) parser.call(socket, bytes as Buffer<ArrayBuffer>);
    };
    const handOver = (bytes: Buffer): void => {
      // Node removes its own listener when it is done with the socket.
      for (const parser of parsers) socket.on('data', parser as (bytes: Buffer) => void);
      socket.off('data', take);
      parse(bytes);
    };
    let unread = '';
    const take = (bytes: Buffer): void => {
      if (socket.destroyed) return;
      unread += bytes.toString('latin1');
      if (unread.length === bytes.length && isExact(unread)) return handOver(bytes);
      const end = /\n\r?\n/.exec(unread);
      const isHttp = 'HTTP/'.startsWith(unread.slice(0, 5));
      if (!end && isHttp && unread.length <= HEAD_BYTES_MAX) return;
      const head = end && isHttp ? exactHead(unread.slice(0, end.index + 1)) : '';
      const rest = Buffer.from(head ? unread.slice(end!.index + end![0].length) : unread, 'latin1');
      unread = '';
      if (INFORMATIONAL.test(head)) return (parse(Buffer.from(head, 'latin1')), take(rest));
      handOver(Buffer.concat([Buffer.from(head, 'latin1'), rest]));
    };
    socket.removeAllListeners('data').on('data', take);
  });
}

function isExact(text: string): boolean {
  const head = EXACT.exec(text)?.[0];
  return head !== undefined && (head.match(LENGTHS)?.length ?? 0) <= 1;
}

/** Unfolds lines, and leaves out what Go ignores: names with spaces, a repeated length, and a length beside chunks. */
function exactHead(head: string): string {
  const [status = '', ...lines] = head
    .replace(/\r?\n[ \t]+/g, ' ')
    .split(/\r?\n/)
    .slice(0, -1);
  const isChunked = lines.some((line) => /^transfer-encoding:\s*chunked\s*$/i.test(line));
  const isLength = (line: string): boolean => /^content-length:/i.test(line);
  const lengths = isChunked
    ? []
    : new Set(lines.filter(isLength).map((line) => `Content-Length: ${line.slice(15).trim()}`));
  const others = lines.filter((line) => !isLength(line) && !/^[^:]* [^:]*:/.test(line));
  return [status.replace(/ +/, ' '), ...others, ...lengths, '', ''].join('\r\n');
}
