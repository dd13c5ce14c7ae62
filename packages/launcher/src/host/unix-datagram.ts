import type * as KoffiModule from 'koffi' with { 'resolution-mode': 'import' };

// From sys/socket.h of Linux.
const AF_UNIX = 1;
const SOCK_DGRAM_CLOEXEC = 0o2000002;
/** A reader that does not keep up loses messages, and does not stop this process. */
const MSG_DONTWAIT = 0x40;

/** Sends messages to a Unix datagram socket, which Node does not have. So this calls libc. */
export class UnixDatagram {
  private readonly descriptor: number;
  private readonly address: Buffer;
  private readonly sendto: KoffiModule.KoffiFunc<(...args: any[]) => any>;
  private readonly libc: ReturnType<typeof KoffiModule.load>;
  private readonly koffi = require('koffi') as typeof KoffiModule;

  constructor(private readonly path: string) {
    this.libc = this.koffi.load(null);
    this.sendto = this.libc.func('long sendto(int, const void *, size_t, int, const void *, uint32_t)');
    this.address = socketAddress(path);
    this.descriptor = this.libc.func('int socket(int, int, int)')(AF_UNIX, SOCK_DGRAM_CLOEXEC, 0) as number;
  }

  send(message: Buffer): void {
    const { descriptor, address } = this;
    const sent = this.sendto(descriptor, message, message.length, MSG_DONTWAIT, address, address.length) as number;
    if (sent !== message.length) throw new Error(`cannot send to ${this.path} (errno ${this.koffi.errno()})`);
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
