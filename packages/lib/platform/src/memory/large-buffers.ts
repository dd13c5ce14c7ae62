/** Shorter buffers do not add up quickly enough to matter. */
const LARGE_BYTES = 65_536;

let total = 0;

/** Reports a message or a response that was just put together. The process chooses its garbage collection by their volume. */
export function noteBuffer(bytes: number): void {
  if (bytes >= LARGE_BYTES) total += bytes;
}

/** Returns the bytes of all large buffers that were reported so far. */
export const largeBufferBytes = (): number => total;
