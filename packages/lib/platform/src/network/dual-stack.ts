/**
 * Calls `listen` with the host to bind. As in Go, `0.0.0.0` stands for all addresses of both families. Where IPv6 cannot be bound
 * it stands for those of IPv4, and an error is that of the address that was given.
 */
export function listenDualStack<T>(host: string, listen: (host: string) => Promise<T>): Promise<T> {
  return host === '0.0.0.0' ? listen('::').catch(() => listen(host)) : listen(host);
}

/** A socket of both families reports an IPv4 client as `::ffff:10.0.0.1`. This returns `10.0.0.1`, and keeps a port after it. */
export const unmappedAddress = (address: string): string => address.replace(/^::ffff:(?=\d+\.)/i, '');
