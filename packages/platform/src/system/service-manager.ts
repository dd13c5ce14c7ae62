import { IS_WINDOWS } from './system';
import { connectToManager } from './windows/own-service';

export { serviceState } from './windows/service-state';

/** Turns the ways in which Windows stops a program into SIGINT: Ctrl-Break, the stop of its service, and a shutdown. */
export function followServiceManager(): void {
  if (!IS_WINDOWS) return;
  const interrupt = (): void => void (process.emit('SIGINT', 'SIGINT') || process.exit(0));
  process.on('SIGBREAK', interrupt);
  connectToManager(interrupt);
}
