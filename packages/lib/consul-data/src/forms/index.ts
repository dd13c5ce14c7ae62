/** Consul's Go structures in MessagePack, for its RPC protocol and its snapshots. */
export { communityEntry, hasMarkedName, namesOtherTenant } from './community-edition';
export { formOf, membersOf } from './described';
export { entryForm } from './entries';
export {
  type Form,
  type Read,
  FormError,
  text,
  exactText,
  bytes,
  flag,
  integer,
  float,
  nanoseconds,
  duration,
  time,
  list,
  map,
  optional,
  type Structure,
  structure,
  sealed,
  texts,
  flags,
  integers,
  floats,
  durations,
  anything,
} from './form';
export { freeChain, freeEntry } from './free-edition';
export { packTime, unpackTime } from './go-time';
export { nodeRecord, checkRecord, instanceRecord, healthRecord, serviceNodeRecord } from './record-forms';
