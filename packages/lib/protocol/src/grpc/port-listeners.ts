import { once } from 'node:events';
import { createServer, type AddressInfo, type ListenOptions, type Server, type Socket } from 'node:net';
import { CAN_SHARE_PORTS, inheritedSockets, splitHostPort } from '@tribune/platform';

/** This many connections can wait to be accepted. With Node's 511, those of other servers are lost when all agents reconnect. */
const BACKLOG = 4_096;

export interface PortListeners {
  /** This is 1 for a Unix socket. */
  readonly port: number;
  readonly listeners: readonly Server[];
}

/**
 * Listens at `host:port` or `unix:/path`, with `count` sockets where the system allows it.
 *
 * Node accepts one connection per socket in each turn of the event loop, which is only a few per second on a busy server. The
 * others wait in the kernel in their order of arrival, so after a mass reconnection each client gives up before it is accepted.
 */
export async function listenAt(
  address: string,
  count: number,
  accept: (socket: Socket) => void,
): Promise<PortListeners> {
  if (address.startsWith('unix:'))
    return {
      port: 1,
      listeners: [await listen(inheritedSockets.listenTarget({ path: address.slice('unix:'.length) }), accept)],
    };
  const target = splitHostPort(address);
  // This listener does not share its port, so it fails if another agent already has it.
  const exclusive = await listen({ ...(target && inheritedSockets.listenTarget(target)) }, accept);
  const { port } = exclusive.address() as AddressInfo;
  if (count === 1 || !CAN_SHARE_PORTS) return { port, listeners: [exclusive] };
  exclusive.close();
  const listeners: Server[] = [];
  const shared = { ...target, port, reusePort: true };
  try {
    while (listeners.length < count) listeners.push(await listen(shared, accept));
    return { port, listeners };
  } catch (error) {
    for (const listener of listeners) listener.close();
    throw error;
  }
}

async function listen(
  target: ListenOptions & { readonly fd?: number },
  accept: (socket: Socket) => void,
): Promise<Server> {
  const listener = createServer({ noDelay: true }, accept).listen({ ...target, backlog: BACKLOG });
  await once(listener, 'listening');
  return listener;
}
