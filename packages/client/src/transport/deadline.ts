/** Timers of Node take no longer time: they would end at once. */
export const TIMER_MS_MAX = 2 ** 31 - 1;

/**
 * Aborts the work after a time, or when the outer signal is aborted. `AbortSignal.any` would do the same, but some versions
 * of Node keep its result for as long as the outer signal lives, which can be that of the whole process.
 */
export async function withDeadline<T>(
  ms: number,
  outer: AbortSignal | undefined,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  outer?.throwIfAborted();
  const controller = new AbortController();
  const abort = (): void => controller.abort(outer?.reason);
  const expire = (): void => controller.abort(new DOMException('The time is over', 'TimeoutError'));
  const timer = setTimeout(expire, Math.min(ms, TIMER_MS_MAX));
  outer?.addEventListener('abort', abort);
  try {
    return await work(controller.signal);
  } catch (error) {
    // This ends the parts of the work that are still running, and keeps the reason if it was aborted before.
    controller.abort(error);
    throw controller.signal.reason;
  } finally {
    clearTimeout(timer);
    outer?.removeEventListener('abort', abort);
  }
}
