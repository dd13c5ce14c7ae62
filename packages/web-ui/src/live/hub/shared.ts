// Runs once for all tabs.
import { Hub } from './hub';
import type { FromTab } from '../messages';

/** Browsers that know `extendedLifetime` keep this thread for half a minute after the last tab. Milliseconds. */
const KEPT_MS = 10_000;

const hub = new Hub(KEPT_MS);

(globalThis as unknown as { onconnect: (event: MessageEvent) => void }).onconnect = ({ ports: [port] }) => {
  const receive = hub.join((message) => port!.postMessage(message));
  port!.onmessage = ({ data }: MessageEvent<FromTab>) => receive(data);
};
