import type { Worker } from 'node:cluster';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { ListenOptions, Server } from 'node:net';
import { inheritedSockets, reportMissingInternal, streamName } from '@tribune/platform';

/** Node publishes each call of `listen` here, before it reads the options. */
const LISTEN_CHANNEL = 'tracing:net.server.listen:asyncStart';

interface Handle {
  close(): void;
}

interface ListenCall {
  readonly server: Server & { readonly _handle?: Handle };
  readonly options: ListenOptions & { fd?: number };
}

/** The latest listener that Node's cluster has opened in this process for each address. */
const handles = new Map<string, Handle | undefined>();

/** Follows the listeners that Node's cluster opens for a worker, and gives them the sockets from systemd. */
export function shareListeners(clusterWorker: Worker): void {
  const { process: worker } = clusterWorker;
  const isListen = ({ act }: { readonly act?: string }): boolean => act === 'queryServer';
  // The cluster handles the message between these two listeners.
  worker.prependListener('internalMessage', (message: object) => isListen(message) && subscribe(LISTEN_CHANNEL, adopt));
  worker.on('internalMessage', (message: object) => isListen(message) && unsubscribe(LISTEN_CHANNEL, adopt));
  clusterWorker.on('listening', ({ addressType }) => {
    if (typeof addressType === 'number' && ![...handles.values()].some(Boolean))
      reportMissingInternal(
        "the cluster's listener",
        'workers open their own sockets instead of taking those of systemd',
      );
  });
}

/** Accepts no further connection for the workers. Node would reset those that it accepts while the last worker stops. */
export function closeSharedListeners(): void {
  for (const handle of handles.values()) handle?.close();
  handles.clear();
}

function adopt(call: unknown): void {
  const { server, options } = call as ListenCall;
  const { path, host = '::', port = 0 } = options;
  const name = streamName(path === undefined ? { host, port } : { path });
  const inherited = inheritedSockets.take(name);
  if (inherited) options.fd = inherited.fd;
  // The cluster takes the handle from the server at this event.
  server.once('listening', () => handles.set(JSON.stringify(name), server._handle));
}
