import type { FromTab, ToTab } from './messages';

declare global {
  interface WorkerOptions {
    /** Chromium since 2026; others end a shared thread with its last tab. */
    readonly extendedLifetime?: boolean;
  }
}

export interface HubLink {
  send(message: FromTab): void;
  readonly isShared: boolean;
}

/**
 * Connects to the hub of all tabs. Where a browser has none, or blocks it with the site's data, this tab gets a hub of its own.
 * @param opened is called with each link that can be used from then on
 */
export function openHub(receive: (message: ToTab) => void, opened: (link: HubLink) => void): void {
  const openOwn = (): void =>
    void import('./hub/hub').then(({ Hub }) => {
      // As with a thread, no answer arrives while the tab is still sending.
      const send = new Hub().join((message) => queueMicrotask(() => receive(message)));
      opened({ send, isShared: false });
    });
  try {
    // The only tab that is loaded again finds it as it was, with the lists.
    const worker = new SharedWorker(new URL('./hub/shared.ts', import.meta.url), {
      type: 'module',
      name: 'tribune',
      extendedLifetime: true,
    });
    worker.onerror = openOwn;
    worker.port.onmessage = ({ data }: MessageEvent<ToTab>) => receive(data);
    opened({ send: (message) => worker.port.postMessage(message), isShared: true });
  } catch {
    openOwn();
  }
}
