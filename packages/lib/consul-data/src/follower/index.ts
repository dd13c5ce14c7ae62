/**
 * What a server keeps while it follows the leader of Consul: the log on disk, and the converted state.
 * @packageDocumentation
 */
export { consulStateOf } from '../export/consul-export';
export { entryFromMembers, peersFrom, type LogEntry, type RaftPeer } from '../folder/log-entry';
export { listOfCounts } from '../state/consul-rows';
export { openFollowerStore } from './adopt-log';
export { convertArchive, convertSnapshot, type PlacedSnapshot } from './converted-snapshot';
export { ConvertedState } from './converted-state';
export { isNewer, type FollowerStore, type Base, type Handover, type Position } from './follower-store';
export { framedRecord, recordsIn, type Publish } from './record-file';
export { compareWithSnapshot, type Reference } from './reference-state';
