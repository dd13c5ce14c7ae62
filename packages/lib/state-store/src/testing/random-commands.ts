import type * as FastCheck from 'fast-check';
import type { Command } from '../commands/command';
import type * as Arbitrary from './arbitrary-commands';

/** Commands with few different names, so that they affect each other. The same seed gives the same ones. */
export function randomCommands(seed: number, count: number): Promise<readonly Command[]> {
  // Loaded by the few tests that need it.
  const { sample } = require('fast-check') as typeof FastCheck;
  const { command } = require('./arbitrary-commands') as typeof Arbitrary;
  return sample(command, { seed, numRuns: count });
}
