import { X509Certificate } from 'node:crypto';
import { EventEmitter } from 'node:events';
import { Duplex } from 'node:stream';
import { checkServerIdentity, type ConnectionOptions, type SecureContextOptions, type TlsOptions } from 'node:tls';
import { BoundedMap } from '@tribune/platform';
import { only } from './errors';
import type { SimProcess } from './process';
import { TcpSocket } from './tcp-socket';
import { Timeout } from './timers';

/** Each message of a handshake begins like a record of TLS, by which listeners tell it from plain text. */
const HANDSHAKE = 0x16;
const HEAD_BYTES = 5;

type Done = (error?: Error | null) => void;

interface Greeting {
  readonly servername?: string | undefined;
  readonly protocols?: readonly string[];
  /** The sender's certificate and its intermediates. PEM. */
  readonly chain?: string | undefined;
  readonly wantsCertificate?: boolean | undefined;
}

/** Every handshake needs the same few certificates. */
const parsed = new BoundedMap<string, X509Certificate>({ sizeMax: 256 });

function parse(pem: string): X509Certificate {
  const certificate = new X509Certificate(pem);
  parsed.set(pem, certificate);
  return certificate;
}

/** Whatever follows the certificate in a trusted one is ignored. */
const certificatesIn = (pem: unknown): X509Certificate[] =>
  (
    [pem]
      .flat()
      .join('\n')
      .match(/-----BEGIN[^-]+-----[^-]+-----END[^-]+-----/g) ?? []
  ).map((one) => parsed.get(one) ?? parse(one));

/** Returns OpenSSL's code for the first reason not to trust a chain. */
function problemOf(chain: readonly X509Certificate[], ca: unknown, nowMs: number): string | undefined {
  const authorities = certificatesIn(ca);
  const issues = (issuer: X509Certificate, one: X509Certificate): boolean =>
    one.checkIssued(issuer) && one.verify(issuer.publicKey);
  for (const [at, one] of chain.entries()) {
    const anchor = authorities.find((authority) => issues(authority, one));
    for (const { validFrom, validTo } of anchor ? [one, anchor] : [one]) {
      if (nowMs < Date.parse(validFrom)) return 'CERT_NOT_YET_VALID';
      if (nowMs > Date.parse(validTo)) return 'CERT_HAS_EXPIRED';
    }
    if (anchor) return undefined;
    if (!chain[at + 1] || !issues(chain[at + 1]!, one)) break;
  }
  return 'UNABLE_TO_VERIFY_LEAF_SIGNATURE';
}

/** Returns the server name that the first bytes of a connection ask for. */
export const serverNameIn = (bytes: Buffer): string =>
  (JSON.parse(bytes.toString('utf8', HEAD_BYTES, HEAD_BYTES + bytes.readUInt32BE(1))) as Greeting).servername ?? '';

const failure = (code: string): Error => Object.assign(new Error(code), { code });

/**
 * A connection whose sides exchange and verify certificates as in TLS 1.3, by their machines' clocks, and then send plain text.
 * OpenSSL would use the real time and real random numbers.
 */
class TlsSocket extends Duplex {
  authorized = false;
  authorizationError: string | undefined;
  alpnProtocol: string | false = false;
  servername: string | undefined;
  bytesRead = 0;
  private chain: readonly X509Certificate[] = [];
  private unread = Buffer.alloc(0);
  private awaited: ((greeting: Greeting) => void) | undefined;

  constructor(
    private readonly owner: SimProcess,
    private readonly raw: TcpSocket,
  ) {
    super({ allowHalfOpen: false, highWaterMark: raw.writableHighWaterMark });
    raw.on('data', (bytes: Buffer) => this.takeData(bytes)).on('error', (error) => this.destroy(error));
    raw.on('end', () => this.takeEnd()).on('close', () => raw.readableEnded || this.destroy());
    raw.on('timeout', () => this.emit('timeout')).resume();
  }

  get remoteAddress(): string | undefined {
    return this.raw.remoteAddress;
  }

  get remotePort(): number | undefined {
    return this.raw.remotePort;
  }

  get localAddress(): string {
    return this.raw.localAddress;
  }

  readonly setNoDelay = (): this => this;
  readonly setKeepAlive = (): this => this;
  readonly ref = (): this => this;
  readonly unref = (): this => this;

  setTimeout(ms: number, listener?: () => void): this {
    this.raw.setTimeout(ms);
    return listener ? this.once('timeout', listener) : this;
  }

  getPeerX509Certificate(): X509Certificate | undefined {
    return this.chain[0];
  }

  getPeerCertificate(): object {
    return this.chain.reduceRight((issuerCertificate, one) => ({ ...one.toLegacyObject(), issuerCertificate }), {});
  }

  greet(greeting: Greeting): void {
    const body = Buffer.from(JSON.stringify(greeting));
    const head = Buffer.alloc(HEAD_BYTES, HANDSHAKE);
    head.writeUInt32BE(body.length, 1);
    this.raw.write(Buffer.concat([head, body]));
  }

  expect(use: (greeting: Greeting) => void): void {
    this.awaited = use;
  }

  verify(chain: string | undefined, ca: unknown): void {
    this.chain = certificatesIn(chain);
    this.authorizationError = problemOf(this.chain, ca, this.owner.machine.wallMs);
    this.authorized = this.authorizationError === undefined;
  }

  override _read(): void {
    this.raw.resume();
  }

  override _writev(chunks: { chunk: Buffer }[], done: Done): void {
    if (!this.raw.writable || this.raw.write(Buffer.concat(chunks.map(({ chunk }) => chunk)))) done();
    else this.raw.once('drain', done);
  }

  override _final(done: Done): void {
    if (this.raw.writable) this.raw.end();
    done();
  }

  override _destroy(error: Error | null, done: Done): void {
    this.raw.destroy();
    done(error);
  }

  private takeData(bytes: Buffer): void {
    this.unread = Buffer.concat([this.unread, bytes]);
    while (this.awaited && !this.destroyed) {
      if (this.unread.length < HEAD_BYTES) return;
      if (this.unread[0] !== HANDSHAKE) return void this.destroy(failure('ERR_SSL_WRONG_VERSION_NUMBER'));
      const end = HEAD_BYTES + this.unread.readUInt32BE(1);
      if (this.unread.length < end) return;
      const [use, text] = [this.awaited, this.unread.toString('utf8', HEAD_BYTES, end)];
      [this.awaited, this.unread] = [undefined, this.unread.subarray(end)];
      use(JSON.parse(text) as Greeting);
    }
    if (this.unread.length === 0 || this.destroyed) return;
    this.bytesRead += this.unread.length;
    if (!this.push(this.unread)) this.raw.pause();
    this.unread = Buffer.alloc(0);
  }

  private takeEnd(): void {
    if (this.awaited) return void this.destroy(failure('ECONNRESET'));
    this.push(null);
    this.read(0);
  }
}

function connect(owner: SimProcess, options: ConnectionOptions): TlsSocket {
  const { ca, cert } = (options.secureContext as SecureContextOptions | undefined) ?? options;
  const { servername = '', rejectUnauthorized = true, checkServerIdentity: checkName = checkServerIdentity } = options;
  const raw = (options.socket as TcpSocket | undefined) ?? new TcpSocket(owner).connect(options.port!, options.host!);
  const socket = new TlsSocket(owner, raw);
  // What is written before the end of the handshake waits for it.
  socket.cork();
  socket.greet({ servername, protocols: options.ALPNProtocols as string[] });
  socket.expect(({ chain, protocols, wantsCertificate }) => {
    socket.alpnProtocol = protocols?.[0] ?? false;
    socket.verify(chain, ca);
    socket.emit('secure');
    const error = socket.authorizationError
      ? failure(socket.authorizationError)
      : checkName(servername, socket.getPeerCertificate() as never);
    if (error) [socket.authorized, socket.authorizationError] = [false, error.message];
    if (error && rejectUnauthorized) return void socket.destroy(error);
    socket.greet({ chain: wantsCertificate ? (cert as string | undefined) : undefined });
    socket.uncork();
    socket.emit('secureConnect');
  });
  return socket;
}

/** It does not listen: it takes the connections that are emitted on it. */
function createServer(owner: SimProcess, options: TlsOptions, secured: (socket: TlsSocket) => void): EventEmitter {
  const { ca, cert, requestCert, rejectUnauthorized, handshakeTimeout = 120_000 } = options;
  const server = new EventEmitter();
  return server.on('connection', (raw: TcpSocket) => {
    const socket = new TlsSocket(owner, raw);
    const refuse = (error: Error): void => void server.emit('tlsClientError', error, socket);
    const limit = new Timeout(owner, handshakeTimeout, () => refuse(failure('ERR_TLS_HANDSHAKE_TIMEOUT')));
    socket.on('error', refuse).once('close', () => limit.close());
    socket.expect(({ servername, protocols = [] }) => {
      const common = (options.ALPNProtocols as string[]).filter((one) => protocols.includes(one));
      [socket.servername, socket.alpnProtocol] = [servername, common[0] ?? false];
      socket.greet({ chain: cert as string, protocols: common, wantsCertificate: requestCert });
      socket.expect(({ chain }) => {
        limit.close();
        socket.verify(chain, ca);
        if (requestCert && rejectUnauthorized && !socket.authorized) return refuse(failure('ECONNRESET'));
        secured(socket.off('error', refuse));
      });
    });
  });
}

/** `node:tls`, as far as agents use it among themselves. */
export const tlsOf = (owner: SimProcess): object =>
  only('tls', {
    ...{ checkServerIdentity, TLSSocket: TlsSocket, createSecureContext: (options: object) => options },
    ...{ connect: connect.bind(undefined, owner), createServer: createServer.bind(undefined, owner) },
  });
