import type { Configuration } from './configuration';
import type { RecordedCatalog } from './recorded-catalog';
import type { Sources } from './sources';
import type { Trust } from './trust';

/** What the state of one proxy is computed with. */
export interface Surroundings {
  readonly configuration: Configuration;
  readonly catalog: RecordedCatalog;
  readonly sources: Sources;
  readonly trust: Trust;
}
