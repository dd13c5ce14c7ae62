import { createSocket } from 'node:dgram';
import { connect, isIP, isIPv6 } from 'node:net';
import { shuffle, type Clock, type Logger, type Random } from '@tribune/platform';
import type { DnsSettings } from '../../options';
import { FLAG, HEADER_BYTES, RCODE } from '../../wire/codes';
import { nameKey } from '../../wire/name';
import { parseQuery } from '../../wire/query';
import { parseRecursor, type RecursorAddress } from './recursor-address';
import { RecursorNames } from './recursor-names';

const ID_BYTES = 2;

export type Transport = 'udp' | 'tcp';

export interface ForwardCollaborators {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** A recursor did not answer, or not correctly. */
  readonly failed: (recursor: string) => void;
}

/** Concurrent questions to recursors, each with its own socket; more fail at once. */
const PENDING_MAX = 1024;

/** Forwards queries for other names to the recursors, one after the other. */
export class Forwarder {
  private readonly pending = new Map<string, Promise<Buffer | undefined>>();
  private names: RecursorNames | undefined;

  constructor(
    private readonly settings: () => Pick<DnsSettings, 'recursors' | 'recursorStrategy' | 'recursorTimeoutMs'>,
    private readonly collaborators: ForwardCollaborators,
  ) {}

  /**
   * The first answer, under the id of the request; undefined when no recursor gave one. Equal questions wait for one
   * answer: this protects from spoofing (RFC 5452 §5), and ends the loop when a recursor forwards back to this agent.
   */
  async forward(request: Buffer, transport: Transport, signal: AbortSignal): Promise<Buffer | undefined> {
    const key = transport + request.toString('latin1', ID_BYTES);
    let answering = this.pending.get(key);
    if (!answering) {
      if (this.pending.size >= PENDING_MAX) return undefined;
      answering = this.askAll(request, transport, signal).finally(() => this.pending.delete(key));
      this.pending.set(key, answering);
    }
    const answer = await answering;
    return answer && Buffer.concat([request.subarray(0, ID_BYTES), answer.subarray(ID_BYTES)]);
  }

  private async askAll(request: Buffer, transport: Transport, signal: AbortSignal): Promise<Buffer | undefined> {
    const { recursors, recursorStrategy, recursorTimeoutMs } = this.settings();
    const order = recursorStrategy === 'random' ? shuffle([...recursors], this.collaborators.random) : recursors;
    for (const recursor of order) {
      const given = parseRecursor(recursor);
      const address = !given || isIP(given.host) ? given : await this.resolved(given, recursorTimeoutMs);
      const answer = address && (await this.ask(address, request, transport, recursorTimeoutMs, signal));
      if (answer && isUseful(answer)) return answer;
      if (signal.aborted) return undefined;
      this.collaborators.failed(recursor);
      this.collaborators.logger.debug('recursor failed', { recursor, transport });
    }
    return undefined;
  }

  private async resolved({ host: name, port }: RecursorAddress, waitMs: number): Promise<RecursorAddress | undefined> {
    const host = await (this.names ??= new RecursorNames(this.collaborators)).addressOf(name, waitMs);
    return host === undefined ? undefined : { host, port };
  }

  /** Each question has a new socket and a random id, against spoofed answers (RFC 5452). */
  private ask(
    address: RecursorAddress,
    request: Buffer,
    transport: Transport,
    timeoutMs: number,
    signal: AbortSignal,
  ): Promise<Buffer | undefined> {
    const question = Buffer.from(request);
    question.writeUInt16BE(this.collaborators.random.integer(0x10000), 0);
    const exchange = transport === 'udp' ? askUdp : askTcp;
    return new Promise((resolve) => {
      const timer = this.collaborators.clock.setTimer(timeoutMs, () => settle(undefined));
      const abort = (): void => settle(undefined);
      signal.addEventListener('abort', abort, { once: true });
      const close = exchange(address, question, (packet) => settle(packet));
      function settle(packet: Buffer | undefined): void {
        if (packet && !isAnswerTo(packet, question)) return;
        timer.cancel();
        signal.removeEventListener('abort', abort);
        close();
        resolve(packet);
      }
      if (signal.aborted) settle(undefined);
    });
  }
}

/** NOERROR or NXDOMAIN. After any other code the next recursor is tried. */
function isUseful(answer: Buffer): boolean {
  const rcode = answer[3]! & 0xf;
  return rcode === RCODE.NOERROR || rcode === RCODE.NXDOMAIN;
}

/** Same id and same question. A server that could not read the question may omit it. */
function isAnswerTo(packet: Buffer, question: Buffer): boolean {
  if (packet.length < HEADER_BYTES || packet.readUInt16BE(0) !== question.readUInt16BE(0)) return false;
  if ((packet.readUInt16BE(2) & FLAG.QR) === 0) return false;
  if (packet.readUInt16BE(4) === 0) return (packet[3]! & 0xf) !== 0;
  const asked = parseQuery(question);
  if (asked.kind !== 'query') return false;
  const end = asked.nameEnd + 4;
  const tail = (bytes: Buffer): string => bytes.toString('hex', asked.nameEnd, end);
  return (
    packet.length >= end &&
    nameKey(packet, HEADER_BYTES, asked.nameEnd) === asked.key &&
    tail(packet) === tail(question)
  );
}

type Exchange = (
  address: RecursorAddress,
  question: Buffer,
  received: (packet: Buffer | undefined) => void,
) => () => void;

const askUdp: Exchange = ({ host, port }, question, received) => {
  const socket = createSocket({
    type: isIPv6(host) ? 'udp6' : 'udp4',
    lookup: (name, _options, done) => done(null, name, 0),
  });
  let isOpen = true;
  const close = (): void => {
    if (isOpen) socket.close();
    isOpen = false;
  };
  // A connected socket accepts datagrams only from its peer.
  socket.on('error', () => received(undefined));
  socket.on('message', (packet) => received(packet));
  socket.connect(port, host, () => isOpen && socket.send(question));
  return close;
};

const askTcp: Exchange = ({ host, port }, question, received) => {
  const socket = connect({ host, port });
  let data = Buffer.alloc(0);
  socket.on('error', () => received(undefined));
  socket.on('close', () => received(undefined));
  socket.on('data', (chunk: Buffer) => {
    data = Buffer.concat([data, chunk]);
    if (data.length < 2 || data.length < 2 + data.readUInt16BE(0)) return;
    received(data.subarray(2, 2 + data.readUInt16BE(0)));
    // One message only: a connection has no other sender whose answer could still come.
    received(undefined);
  });
  const length = Buffer.alloc(2);
  length.writeUInt16BE(question.length);
  socket.write(Buffer.concat([length, question]));
  return () => void socket.destroy();
};
