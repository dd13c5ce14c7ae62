/**
 * What Consul has stored, as the state of a datacenter here, and the reverse.
 * @packageDocumentation
 */
import type * as CompareModule from './compare/compare-states';
import type * as ExportModule from './export/consul-export';
import type * as ConsulStateModule from './folder/consul-state';

export { ArchiveError } from './archive/archive-error';
export {
  isConsulArchive,
  readArchive,
  readArchiveMeta,
  readConsulArchive,
  writeArchive,
  type ArchiveMeta,
  type ArchiveTrust,
} from './archive/snapshot-archive';
export { CONSUL_STATE_START, consulRecords } from './archive/consul-records';
export { framed } from './archive/state-frames';
export { differingFields } from './compare/differing-fields';
export { entryRowOf } from './state/consul-config-entry';
export { replicatedRow } from './state/replicated-rows';
export { ConsulRows, listOfCounts } from './state/consul-rows';

/** What a server of Consul has on its disk, for the server that takes its place. */
export function readConsulServer(path: string): Promise<ConsulStateModule.ConsulServer> {
  return (require('./folder/consul-state') as typeof ConsulStateModule).readConsulServer(path);
}

/** The state of a Consul datacenter, from a snapshot file or the `data_dir` of a server. Agents do not load what reads them. */
export function readConsulState(path: string): Promise<ConsulStateModule.ConsulState> {
  return (require('./folder/consul-state') as typeof ConsulStateModule).readConsulState(path);
}

export type { Difference } from './compare/compare-states';
export type { ConsulExport } from './export/consul-export';
export type { Omission } from './export/snapshot-record';

/** Only `tribune migrate` loads the export and the comparison. */
export const exportToConsul: typeof ExportModule.exportToConsul = (...given) =>
  (require('./export/consul-export') as typeof ExportModule).exportToConsul(...given);

export const compareStates: typeof CompareModule.compareStates = (...given) =>
  (require('./compare/compare-states') as typeof CompareModule).compareStates(...given);
