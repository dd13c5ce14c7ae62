/**
 * Calls `next` with the value: immediately, or when the promise resolves. Most reads need no promise, and each one would cost
 * a turn of the microtask queue.
 */
export function chain<T, R>(value: T | Promise<T>, next: (value: T) => R | Promise<R>): R | Promise<R> {
  return value instanceof Promise ? value.then(next) : next(value);
}
