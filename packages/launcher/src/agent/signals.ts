import { SYSTEM } from '@tribune/platform/system';

export interface SignalHandlers {
  stop(signal: 'SIGINT' | 'SIGTERM'): void;
  restart(): void;
  reload(): void;
  metrics(): void;
}

/**
 * SIGHUP reloads, and SIGUSR1 prints the metrics. The first SIGINT or SIGTERM stops in order, the second at once. SIGQUIT stops for
 * a restart, which a later SIGTERM does not change: Kubernetes sends one after its hook.
 */
export function followSignals(handlers: SignalHandlers): { stop(): void } {
  let isStopping = false;
  let isRestarting = false;
  const stop = (signal: 'SIGINT' | 'SIGTERM') => (): void => {
    if (isStopping) process.exit(1);
    isStopping = true;
    if (!isRestarting) handlers.stop(signal);
  };
  const restart = (): void => {
    if (isStopping || isRestarting) return;
    isRestarting = true;
    handlers.restart();
  };
  const listeners = {
    SIGINT: stop('SIGINT'),
    SIGTERM: stop('SIGTERM'),
    SIGQUIT: restart,
    SIGHUP: () => SYSTEM.hasReloadSignal && handlers.reload(),
    SIGUSR1: () => handlers.metrics(),
  } as const;
  for (const [signal, listener] of Object.entries(listeners)) process.on(signal, listener);
  return {
    stop() {
      for (const [signal, listener] of Object.entries(listeners)) process.off(signal, listener);
    },
  };
}
