import type { Socket } from 'node:net';
import type { ParserError } from './broken-request';
import { currentResponse, knowsCurrentResponse } from './current-response';
import { answeringTo, escapedTarget, type InnerConnection } from './inner-connection';

/** A request line and any complete header lines, up to the first line that ends without a carriage return. */
const BARE_LINE_FEED = /^[A-Z]+ \S+ HTTP\/1\.[01](?:\r\n(?:[^\r\n]+\r\n)*[^\r\n]*)?\n/;
/** `revived` takes such a request only if it arrives in one piece. */
const UNESCAPED_TARGET = /^[A-Z]+ \S*[\x80-\xff]/;

/**
 * Go accepts header lines that end with a bare line feed, as `printf` and `nc` send them. A proxy in front may see other boundaries in such
 * bytes, which is how requests are smuggled. So only the first request of a connection may have them, it is the last one there, and
 * Node's strict parser still decides about its headers and its body. A first request with unescaped UTF-8 in its target is read the same
 * way, so that its body may arrive later. Returns undefined for all other errors.
 */
export function withCarriageReturns(
  { code, rawPacket }: ParserError,
  socket: Socket,
  headerBytesMax: number,
): InnerConnection | undefined {
  const isFirst = rawPacket?.length === socket.bytesRead && knowsCurrentResponse() && !currentResponse(socket);
  if (!code?.startsWith('HPE_') || !isFirst) return undefined;
  const start = rawPacket.toString('latin1');
  if (!BARE_LINE_FEED.test(start) && !UNESCAPED_TARGET.test(start)) return undefined;
  const inner = answeringTo(socket);
  const head = new HeadLines(headerBytesMax);
  const take = (bytes: Buffer): void => void (inner.push(head.mended(bytes)) || socket.pause());
  // The parser that has failed gets nothing more.
  socket.removeAllListeners('data').removeAllListeners('end');
  socket.on('data', take).once('end', () => inner.push(null));
  take(rawPacket);
  return inner;
}

/** Gives the lines of a request's head their carriage returns, and leaves what follows as it is. */
class HeadLines {
  private unfinished = '';
  private count = 0;
  private isOver = false;

  constructor(private readonly lineBytesMax: number) {}

  mended(bytes: Buffer): Buffer {
    if (this.isOver) return bytes;
    let rest = this.unfinished + bytes.toString('latin1');
    let mended = '';
    for (let end = rest.indexOf('\n'); end >= 0 && !this.isOver; end = rest.indexOf('\n')) {
      mended += this.line(rest.slice(0, end).replace(/\r$/, ''));
      rest = rest.slice(end + 1);
    }
    // The parser refuses a line that is too long.
    this.isOver ||= rest.length > this.lineBytesMax;
    this.unfinished = this.isOver ? '' : rest;
    return Buffer.from(this.isOver ? mended + rest : mended, 'latin1');
  }

  private line(text: string): string {
    this.isOver = text === '';
    if (this.count++ === 0) return `${escapedTarget(text)}\r\nConnection: close\r\n`;
    return /^(proxy-)?connection:/i.test(text) ? '' : `${text}\r\n`;
  }
}
