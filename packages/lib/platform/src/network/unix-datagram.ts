import { getSystemErrorName } from 'node:util';
import { libc, type Libc } from '../child/libc';

// From sys/socket.h of Linux.
const AF_UNIX = 1;
const SOCK_DGRAM_CLOEXEC = 0o2000002;
/** A reader that does not keep up loses messages, and does not stop this process. */
const MSG_DONTWAIT = 0x40;
const [SOL_SOCKET, SCM_RIGHTS] = [1, 1];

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

  /** The reader gets copies of the descriptors `fds`. Throws an error with the system's `code`. */
  send(message: Buffer, fds: readonly number[] = []): void {
    if ((fds.length === 0 ? this.sendPlain(message) : this.sendWith(message, fds)) === message.length) return;
    const code = getSystemErrorName(-this.libc.errno());
    throw Object.assign(new Error(`cannot send to ${this.path}: ${code}`), { code });
  }

  close(): void {
    this.libc.func('int close(int)')(this.descriptor);
  }

  private sendPlain(message: Buffer): number {
    const { descriptor, address } = this;
    const sendto = this.libc.func('long sendto(int, const void *, size_t, int, const void *, uint32_t)');
    return sendto(descriptor, message, message.length, MSG_DONTWAIT, address, address.length);
  }

  /** The structures are `cmsghdr`, `iovec` and `msghdr` of 64-bit Linux. They point to copies, which no garbage collection moves. */
  private sendWith(message: Buffer, fds: readonly number[]): number {
    const { libc: system, address } = this;
    const copies: number[] = [];
    const copyOf = (bytes: ArrayBufferView): number => {
      const copy = system.func('uintptr_t malloc(size_t)')(bytes.byteLength);
      copies.push(copy);
      return system.func('uintptr_t memcpy(uintptr_t, const void *, size_t)')(copy, bytes, bytes.byteLength);
    };
    const rights = Int32Array.of(16 + 4 * fds.length, 0, SOL_SOCKET, SCM_RIGHTS, ...fds);
    const vector = words(copyOf(message), message.length);
    const header = words(copyOf(address), address.length, copyOf(vector), 1, copyOf(rights), rights.byteLength, 0);
    const sent = system.func('long sendmsg(int, const void *, int)')(this.descriptor, header, MSG_DONTWAIT);
    for (const copy of copies) system.func('void free(uintptr_t)')(copy);
    return sent;
  }
}

const words = (...values: readonly number[]): BigUint64Array => BigUint64Array.from(values, BigInt);

/** `struct sockaddr_un`; a leading `@` stands for the zero byte of an abstract address. */
function socketAddress(path: string): Buffer {
  const family = Buffer.from(new Uint16Array([AF_UNIX]).buffer);
  return Buffer.concat([family, Buffer.from(path.replace(/^@/, '\0'))]);
}
