import type { Operation, Reader } from '../operation';
import type { Outcome } from '../outcome';
import { FRESH, type Read } from '../read';
import type { Stage } from '../stage';

/** Runs the operation's handler, and gives it the only way to the later stages. */
export const handler: Stage<Operation, Read> = ({ guards }, next) => {
  const reader: Reader = (operation, query, options) =>
    next({
      operation,
      query,
      options: operation.hasWaited ? { ...options, index: 0 } : options,
      reader,
      permit: undefined,
      fence: undefined,
      freshness: FRESH,
    }) as Outcome<never>;
  return (operation) => operation.handle(reader, guards);
};
