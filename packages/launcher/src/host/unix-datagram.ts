import { getSystemErrorName } from 'node:util';
import { libc, type Libc } from '@tribune/platform';

// From sys/socket.h of Linux.
const AF_UNIX = 1;
const SOCK_DGRAM_CLOEXEC = 0o2000002;
/** A reader that does not keep up loses messages, and does not stop this process. */
const MSG_DONTWAIT = 0x40;

/** Sends messages to a Unix datagram socket, which Node does not have. So this calls libc. */
export class UnixDatagram {
  private readonly descriptor: number;
  private readonly address: Buffer;
  private readonly libc: Libc;

  constructor(private readonly path: string) {
    const loaded = libc();
    if (!loaded) throw new Error('Unix datagram sockets need Linux and the optional package koffi');
    this.libc = loaded;
    this.address = socketAddress(path);
    this.descriptor = loaded.func('int socket(int, int, int)')(AF_UNIX, SOCK_DGRAM_CLOEXEC, 0);
  }

  /** Throws an error with the system's `code`. */
  send(message: Buffer): void {
    const { descriptor, address } = this;
    const sendto = this.libc.func('long sendto(int, const void *, size_t, int, const void *, uint32_t)');
    if (sendto(descriptor, message, message.length, MSG_DONTWAIT, address, address.length) === message.length) return;
    const code = getSystemErrorName(-this.libc.errno());
    throw Object.assign(new Error(`cannot send to ${this.path}: ${code}`), { code });
  }

  close(): void {
    this.libc.func('int close(int)')(this.descriptor);
  }
}

/** `struct sockaddr_un`; a leading `@` stands for the zero byte of an abstract address. */
function socketAddress(path: string): Buffer {
  const family = Buffer.from(new Uint16Array([AF_UNIX]).buffer);
  return Buffer.concat([family, Buffer.from(path.replace(/^@/, '\0'))]);
}
