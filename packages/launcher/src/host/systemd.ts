import {
  boundSockets,
  inheritedSockets,
  joinHostPort,
  messageOf,
  passedDescriptors,
  type Clock,
  type Logger,
  type Startable,
  type Timer,
} from '@tribune/platform';
import { UnixDatagram } from './unix-datagram';

/** This names the sockets that the agent has left with systemd, as opposed to those of a socket unit. */
const STORE_NAME = 'tribune-listener';
/** The kernel takes at most 253 descriptors in one message. */
const FDS_PER_MESSAGE = 128;
/** The watchdog gets this many messages in each of its periods, so that one may be late. */
const PINGS_PER_PERIOD = 3;

/**
 * Sends a message to systemd, by default that the service is up. `socketPath` is $NOTIFY_SOCKET. A helper process such as
 * systemd-notify is no way out: unless the unit says otherwise, systemd accepts messages from the main process only.
 */
export function notifySystemd(
  socketPath: string | undefined,
  logger: Pick<Logger, 'warn'>,
  message = 'READY=1',
  fds: readonly number[] = [],
): void {
  if (!socketPath) return;
  try {
    const socket = new UnixDatagram(socketPath);
    try {
      socket.send(Buffer.from(message), fds);
    } finally {
      socket.close();
    }
  } catch (error) {
    logger.warn('systemd notification failed', { reason: messageOf(error) });
  }
}

/** Feeds the watchdog of a unit with `WatchdogSec`. The messages end when the event loop hangs. */
export function systemdWatchdog(env: NodeJS.ProcessEnv, clock: Clock, logger: Logger): Startable {
  const { NOTIFY_SOCKET, WATCHDOG_USEC, WATCHDOG_PID = String(process.pid) } = env;
  const intervalMs = Number(WATCHDOG_USEC) / 1000 / PINGS_PER_PERIOD;
  let timer: Timer | undefined;
  const ping = (): void => {
    notifySystemd(NOTIFY_SOCKET, logger, 'WATCHDOG=1');
    timer = clock.setTimer(intervalMs, ping);
  };
  return {
    async start() {
      if (intervalMs > 0 && Number(WATCHDOG_PID) === process.pid) ping();
    },
    stop: async () => timer?.cancel(),
  };
}

/** The sockets that systemd holds while no agent runs, so that clients wait instead of being refused. */
export class SystemdSockets {
  /** A socket unit has passed these descriptors, and keeps them. */
  private readonly ofUnit = new Set<number>();
  private readonly problems: string[] = [];

  /** Takes the sockets that systemd has passed. Those of the previous agent then end with this one, also if it fails to start. */
  constructor(private readonly env: NodeJS.ProcessEnv) {
    const fds = passedDescriptors(env);
    const names = env.LISTEN_FDNAMES?.split(':') ?? [];
    for (const [at, fd] of fds.entries()) {
      if (!inheritedSockets.add(fd)) this.problems.push(`descriptor ${fd} is neither a TCP listener nor a UDP socket`);
      else if (names[at] !== STORE_NAME) this.ofUnit.add(fd);
    }
    if (fds.length === 0 || !names.includes(STORE_NAME)) return;
    const logger = { warn: (message: string) => void this.problems.push(message) };
    notifySystemd(env.NOTIFY_SOCKET, logger, `FDSTOREREMOVE=1\nFDNAME=${STORE_NAME}`);
  }

  /** Closes the sockets that the started agent does not listen on. */
  closeUnused(logger: Logger): void {
    for (const { fd, protocol, host, port } of inheritedSockets.closeUnused())
      if (this.ofUnit.delete(fd))
        this.problems.push(`the agent does not listen at ${joinHostPort(host, port)}/${protocol}`);
    for (const reason of this.problems.splice(0)) logger.warn('a socket from systemd is not used', { reason });
  }

  /** Leaves the sockets with these ports to systemd, which passes them to the next agent. */
  store(ports: readonly number[], logger: Logger): void {
    if (!this.env.NOTIFY_SOCKET) return;
    const sockets = boundSockets();
    const held = new Set(sockets.flatMap(({ fd, port }) => (this.ofUnit.has(fd) ? port : [])));
    const fds = sockets.flatMap(({ fd, port }) => (ports.includes(port) && !held.has(port) ? fd : []));
    while (fds.length > 0)
      notifySystemd(this.env.NOTIFY_SOCKET, logger, `FDSTORE=1\nFDNAME=${STORE_NAME}`, fds.splice(0, FDS_PER_MESSAGE));
  }
}
