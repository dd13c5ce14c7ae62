/** gRPC reads `unix:/path` as a Unix socket of this server. A peer's address must not name one, so its first word is a host name. */
export const networkTarget = (address: string): string =>
  /^unix(-abstract)?:/i.test(address) ? `dns:${address}` : address;
