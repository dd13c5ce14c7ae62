/**
 * The parts of undici's dispatcher that are used here. They are written down, not imported: Node has an undici of its own,
 * whose types and version differ from those of the package.
 */
export interface DispatchOptions {
  readonly origin?: string | URL;
  readonly method: string;
  readonly headers?: unknown;
  readonly allowH2?: boolean;
  readonly servername?: string | null;
}

/** Undici 6 calls `onConnect`, `onHeaders`, …; later versions call `onRequestStart`, `onResponseStart`, … */
export type DispatchHandler = Readonly<Record<string, unknown>>;

export type Dispatch = (options: DispatchOptions, handler: DispatchHandler) => boolean;

/** What a request has come to. Undici calls these methods of its handler in this order. */
export interface Progress {
  /** A connection is there, and the request is written to it. */
  sent(): void;
  answered(): void;
  ended(): void;
  /** Returns false if the handler is not to know, because the request is repeated. */
  failed(error: unknown): boolean;
}

const EVENTS: Readonly<Record<string, 'sent' | 'answered' | 'ended' | undefined>> = {
  onConnect: 'sent',
  onRequestStart: 'sent',
  onHeaders: 'answered',
  onResponseStart: 'answered',
  onUpgrade: 'ended',
  onRequestUpgrade: 'ended',
  onComplete: 'ended',
  onResponseEnd: 'ended',
};
const PASSED_ON = ['onData', 'onResponseData', 'onResponseStarted', 'onBodySent', 'onRequestSent'];

type Callback = (...args: unknown[]) => unknown;

/** The same handler; `progress` learns of each step first. */
export function observed(handler: DispatchHandler, progress: Progress): DispatchHandler {
  const observer: Record<string, Callback> = {};
  for (const name of [...Object.keys(EVENTS), ...PASSED_ON]) {
    const callback = handler[name];
    if (typeof callback !== 'function') continue;
    const event = EVENTS[name];
    observer[name] = (...args) => {
      if (event) progress[event]();
      return callback.apply(handler, args);
    };
  }
  if ('onRequestStart' in observer)
    observer.onResponseError = (controller, error) => progress.failed(error) && fail(handler, error, controller);
  else observer.onError = (error) => progress.failed(error) && fail(handler, error);
  return observer;
}

export function fail(handler: DispatchHandler, error: unknown, controller: unknown = null): void {
  if (typeof handler.onResponseError === 'function') handler.onResponseError(controller, error);
  else if (typeof handler.onError === 'function') handler.onError(error);
}
