/**
 * The stages that every request passes, whichever interface received it.
 * @packageDocumentation
 */
export { Caller } from './caller';
export { chain } from './chain';
export type { Fallback } from './fallback';
export type { Guards, Wait } from './guards';
export { keyOf } from './key';
export type { Demand, Operation, Reader } from './operation';
export {
  answeredHere,
  Forward,
  Stored,
  TO_SERVER,
  unlessForwarded,
  Waiting,
  type Outcome,
  type Settled,
} from './outcome';
export { readOwnRows } from './own-read';
export { createPipeline, type Pipeline } from './pipeline';
export {
  LINEARIZABLE,
  LOCAL,
  type CachedQuery,
  type Consistency,
  type DirectQuery,
  type Query,
  type ReadAccess,
  type ReadOptions,
} from './query';
export { FRESH, hasHiddenRows, lacksIn, rowsFor, type Freshness, type GrantedRead } from './read';
export { Deadlines, overdue } from './deadlines';
export type { PipelineSettings } from './stage';
export { NO_PATH } from './placement';
export type { Guarded, GuardedAccess, TokenGuard } from './token-guard';
