import type { RecorderOptions } from './recorder';
import type { EntryOptions } from './stored-entries';

export interface StoredAnswersOptions extends EntryOptions, RecorderOptions {
  /** While no server responds, a token that is not known may read everything. */
  readonly allowsUnknown: boolean;
}
