import { rmSync } from 'node:fs';
import { resolve } from 'node:path';
import {
  boundSockets,
  inheritedSockets,
  joinHostPort,
  messageOf,
  passedDescriptors,
  UnixDatagram,
  type BoundSocket,
  type Clock,
  type Logger,
  type SocketName,
  type Startable,
  type Timer,
} from '@tribune/platform';

/** This names the sockets that the agent has left with systemd, as opposed to those of a socket unit. */
const STORE_NAME = 'tribune-listener';
/** The kernel takes at most 253 descriptors in one message. */
const FDS_PER_MESSAGE = 128;
/** The watchdog gets this many messages in each of its periods, so that one may be late. */
const PINGS_PER_PERIOD = 3;
/** A client agent's start counts as complete when it has waited this long for the servers. */
const SERVER_WAIT_MS = 20_000;
const COPY_HINT =
  "the sockets of the agent's processes need pidfd_getfd, which Linux before 5.6 and some containers lack";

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

/** Reports that the agent has started, to a unit that does not wait until it has joined. */
export function notifyStarted(env: NodeJS.ProcessEnv, logger: Logger, message?: string): void {
  if (env.TRIBUNE_NOTIFY === 'started') notifySystemd(env.NOTIFY_SOCKET, logger, message);
}

/**
 * Waits for a step of the start that needs the servers. If they stay away, it reports the start and what the agent waits for,
 * because systemd would otherwise fail the start and kill the agent.
 */
export async function awaitServers<T>(
  step: Promise<T>,
  env: NodeJS.ProcessEnv,
  clock: Clock,
  logger: Logger,
  what = 'a certificate from the servers',
): Promise<T> {
  let hasReported = false;
  const timer = clock.setTimer(SERVER_WAIT_MS, () => {
    hasReported = true;
    notifyStarted(env, logger, `READY=1\nSTATUS=Waiting for ${what}`);
  });
  return step.finally(() => {
    timer.cancel();
    if (hasReported) notifyStarted(env, logger, 'STATUS=');
  });
}

/** Feeds the watchdog of a unit with `WatchdogSec`. The messages end when the event loop hangs, or `respond` does not resolve. */
export function systemdWatchdog(
  env: NodeJS.ProcessEnv,
  clock: Clock,
  logger: Logger,
  respond?: () => Promise<void>,
): Startable {
  const { NOTIFY_SOCKET, WATCHDOG_USEC, WATCHDOG_PID = String(process.pid) } = env;
  const intervalMs = Number(WATCHDOG_USEC) / 1000 / PINGS_PER_PERIOD;
  let timer: Timer | undefined;
  let isWaiting = false;
  const ping = async (): Promise<void> => {
    timer = clock.setTimer(intervalMs, () => void ping());
    if (isWaiting) return logger.warn('a process of the agent does not respond, so systemd will restart the agent');
    isWaiting = true;
    await respond?.();
    isWaiting = false;
    notifySystemd(NOTIFY_SOCKET, logger, 'WATCHDOG=1');
  };
  return {
    async start() {
      if (intervalMs > 0 && Number(WATCHDOG_PID) === process.pid) await ping();
    },
    stop: async () => timer?.cancel(),
  };
}

const shown = ({ protocol, host, port }: SocketName): string =>
  protocol === 'unix' ? host : `${joinHostPort(host, port)}/${protocol}`;

/** The hosts do not count, since DNS has a socket for each address of a wildcard. */
const portOf = ({ protocol, host, port }: SocketName): string =>
  protocol === 'unix' ? resolve(host) : `${port}/${protocol}`;

type CopySockets = (names: readonly SocketName[], copied: (socket: BoundSocket) => void) => Promise<unknown>;

/** The sockets that systemd holds while no agent runs, so that clients wait instead of being refused. */
export class SystemdSockets {
  /** A socket unit has passed these descriptors, and keeps them. */
  private readonly ofUnit = new Set<number>();
  private readonly problems: string[] = [];
  private names: readonly SocketName[] = [];

  /** Takes the sockets that systemd has passed. Those of the previous agent then end with this one, also if it fails to start. */
  constructor(private readonly env: NodeJS.ProcessEnv) {
    const fds = passedDescriptors(env);
    const names = env.LISTEN_FDNAMES?.split(':') ?? [];
    for (const [at, fd] of fds.entries()) {
      if (!inheritedSockets.add(fd)) this.problems.push(`descriptor ${fd} is no socket that clients can reach`);
      else if (names[at] !== STORE_NAME) this.ofUnit.add(fd);
    }
    if (fds.length === 0 || !names.includes(STORE_NAME)) return;
    const logger = { warn: (message: string) => void this.problems.push(message) };
    notifySystemd(env.NOTIFY_SOCKET, logger, `FDSTOREREMOVE=1\nFDNAME=${STORE_NAME}`);
  }

  /** Says which sockets a restart must keep. Nothing may listen at them yet. */
  keep(names: readonly SocketName[]): void {
    if (!this.env.NOTIFY_SOCKET) return;
    this.names = names;
    inheritedSockets.lasting = names.filter(({ protocol }) => protocol === 'unix');
  }

  /** Closes the sockets that the started agent does not listen on. */
  closeUnused(logger: Logger): void {
    for (const socket of inheritedSockets.closeUnused())
      if (this.ofUnit.delete(socket.fd)) this.problems.push(`the agent does not listen at ${shown(socket)}`);
    for (const reason of this.problems.splice(0)) logger.warn('a socket from systemd is not used', { reason });
  }

  /** Leaves the sockets to systemd, which passes them to the next agent. `copy` gets those that only other processes have. */
  async store(copy: CopySockets, logger: Logger): Promise<void> {
    if (this.names.length === 0) return;
    const sockets = [...boundSockets()];
    const missing = (): SocketName[] =>
      this.names.filter((name) => !sockets.some((one) => portOf(one) === portOf(name)));
    if (missing().length > 0) await copy(missing(), (socket) => sockets.push(socket));
    for (const name of missing())
      logger.warn('systemd cannot hold a socket', { address: shown(name), hint: COPY_HINT });
    const ports = new Set(this.names.map(portOf));
    for (const socket of sockets) if (this.ofUnit.has(socket.fd)) ports.delete(portOf(socket));
    const fds = sockets.flatMap((socket) => (ports.has(portOf(socket)) ? socket.fd : []));
    while (fds.length > 0)
      notifySystemd(this.env.NOTIFY_SOCKET, logger, `FDSTORE=1\nFDNAME=${STORE_NAME}`, fds.splice(0, FDS_PER_MESSAGE));
    inheritedSockets.lasting = [];
  }

  /** Removes the files of the Unix sockets that systemd does not hold. */
  removeFiles(): void {
    for (const socket of inheritedSockets.lasting.flatMap((name) => inheritedSockets.find(name) ?? []))
      if (!this.ofUnit.has(socket.fd)) rmSync(socket.host, { force: true });
  }
}
