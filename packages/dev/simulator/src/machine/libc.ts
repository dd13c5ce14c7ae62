const ENOSYS = 38;
const FIRST_DESCRIPTOR = 1 << 20;

/** The ICMP sockets that can be opened, by domain and protocol. */
const ICMP = [
  { domain: 2, protocol: 1, echoRequest: 8 },
  { domain: 10, protocol: 58, echoRequest: 128 },
];

/** Returns whether a machine responds to this packet from an ICMP socket. */
export const isEchoRequest = (descriptor: number, [type, code]: Uint8Array): boolean =>
  type === ICMP[descriptor - FIRST_DESCRIPTOR]?.echoRequest && code === 0;

function socket(domain: number, _type: number, protocol: number): number {
  const at = ICMP.findIndex((one) => one.domain === domain && one.protocol === protocol);
  return at < 0 ? -1 : FIRST_DESCRIPTOR + at;
}

/** Stands in for the module `koffi`. Its C library opens ICMP sockets, and every other call fails. */
export const koffi: object = {
  load: () => ({ func: (declaration: string) => (declaration.startsWith('int socket(') ? socket : () => -1) }),
  errno: () => ENOSYS,
};
