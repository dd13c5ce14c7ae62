import { duplexPair, type Duplex } from 'node:stream';

/** `node:http` calls these on the connections of a network. */
const SOCKET_METHODS = ['setTimeout', 'setKeepAlive', 'setNoDelay', 'ref', 'unref'];

/** The two ends of a connection inside this process. Each is closed with the other. */
export function connectionPair(): readonly [Duplex, Duplex] {
  const [here, there] = duplexPair();
  for (const [end, other] of [
    [here, there],
    [there, here],
  ] as const) {
    Object.assign(end, Object.fromEntries(SOCKET_METHODS.map((name) => [name, () => end])));
    end.on('error', () => undefined);
    end.once('close', () => other.destroy());
  }
  return [here, there];
}
