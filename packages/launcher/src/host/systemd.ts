import { messageOf, type Logger } from '@tribune/platform';
import { UnixDatagram } from './unix-datagram';

const READY = Buffer.from('READY=1');

/**
 * Tells systemd that the service is up, which units with `Type=notify` wait for. `socketPath` is $NOTIFY_SOCKET. A helper
 * process such as systemd-notify is no way out: unless the unit says otherwise, systemd accepts the message from the main
 * process only.
 */
export function notifySystemd(socketPath: string | undefined, logger: Logger): void {
  if (!socketPath) return;
  try {
    const socket = new UnixDatagram(socketPath);
    try {
      socket.send(READY);
    } finally {
      socket.close();
    }
  } catch (error) {
    logger.warn('systemd notification failed', { reason: messageOf(error) });
  }
}
