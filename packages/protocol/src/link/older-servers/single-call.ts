import { isUnimplemented } from '../method';
import { refusalOf } from '../single-calls';

/** A server that is too old for a stream gets a call instead. */
export const orCall =
  <Result>(call: () => Promise<Result>) =>
  (_item: void, error: unknown): Promise<Result> =>
    isUnimplemented(error) ? call() : Promise.reject(refusalOf(error));
