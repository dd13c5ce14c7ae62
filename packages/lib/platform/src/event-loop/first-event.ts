import type { EventEmitter } from 'node:events';

/** Resolves at the first of these events, and rejects at an error. Unlike a race of `once`, it leaves no listener behind. */
export function firstEvent(emitter: EventEmitter, events: readonly string[]): Promise<void> {
  return new Promise((resolve, reject) => {
    const end = (error?: Error): void => {
      for (const event of events) emitter.off(event, happened);
      emitter.off('error', end);
      if (error) reject(error);
      else resolve();
    };
    const happened = (): void => end();
    for (const event of events) emitter.on(event, happened);
    emitter.on('error', end);
  });
}
