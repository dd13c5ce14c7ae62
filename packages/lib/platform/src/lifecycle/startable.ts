/** Something that can be started and stopped. Both methods are idempotent; `stop` resolves when all work has ended. */
export interface Startable {
  start(): Promise<void>;
  stop(): Promise<void>;
}

/** The state for `/readyz`: ready, or the reason why not. */
export type Readiness = { ready: true } | { ready: false; reason: string };

/** Ready when all parts are. */
export const firstNotReady = (...parts: readonly Readiness[]): Readiness =>
  parts.find((part) => !part.ready) ?? { ready: true };

/** Starts several things in order and stops them in reverse order. */
export function inSequence(parts: readonly Startable[]): Startable {
  return {
    async start() {
      for (const part of parts) await part.start();
    },
    async stop() {
      for (const part of [...parts].reverse()) await part.stop();
    },
  };
}
