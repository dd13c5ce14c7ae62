/**
 * What Consul has stored, as the state of a datacenter here.
 * @packageDocumentation
 */
import type * as ConsulStateModule from './folder/consul-state';

export { ArchiveError } from './archive/archive-error';
export {
  isConsulArchive,
  readArchive,
  readArchiveMeta,
  readConsulArchive,
  writeArchive,
  type ArchiveMeta,
} from './archive/snapshot-archive';
export { CONSUL_STATE_START, consulRecords } from './archive/consul-records';
export { framed } from './archive/state-frames';
export { ConsulRows, listOfCounts } from './state/consul-rows';

/** What a server of Consul has on its disk, for the server that takes its place. */
export function readConsulServer(path: string): Promise<ConsulStateModule.ConsulServer> {
  return (require('./folder/consul-state') as typeof ConsulStateModule).readConsulServer(path);
}

/** The state of a Consul datacenter, from a snapshot file or the `data_dir` of a server. Agents do not load what reads them. */
export function readConsulState(path: string): Promise<ConsulStateModule.ConsulState> {
  return (require('./folder/consul-state') as typeof ConsulStateModule).readConsulState(path);
}
