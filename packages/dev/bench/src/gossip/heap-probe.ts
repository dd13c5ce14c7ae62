/**
 * Preloaded into an agent (`node --expose-gc -r …`): reports the size of its heap after a garbage collection on request
 * over IPC.
 */
process.on('message', () => {
  (globalThis as { gc?: () => void }).gc?.();
  process.send!(process.memoryUsage().heapUsed);
});
// The listener must not keep the agent running.
process.channel?.unref();
