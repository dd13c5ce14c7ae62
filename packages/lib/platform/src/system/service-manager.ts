import { IS_WINDOWS } from './system';
import { connectToManager } from './windows/own-service';

export { serviceState } from './windows/service-state';

const raise = (signal: NodeJS.Signals) => (): void => void (process.emit(signal, signal) || process.exit(0));

/** On Windows, turns Ctrl-Break, the stop of the service and a shutdown into SIGINT, and the closing of the console into SIGTERM. */
export function followServiceManager(): void {
  if (!IS_WINDOWS) return;
  process.on('SIGBREAK', raise('SIGINT'));
  process.on('SIGHUP', raise('SIGTERM'));
  connectToManager(raise('SIGINT'));
}
