/** The flags of V8 for a simulator while every core has other work, so that none is free for V8's threads. They save a fifth of its CPU time. */
export const SIMULATOR_FLAGS = [
  '--single-threaded-gc',
  '--no-turbofan',
  '--min-semi-space-size=32',
  '--initial-old-space-size=1000',
];
