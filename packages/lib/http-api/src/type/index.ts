export {
  described,
  filled,
  initially,
  list,
  map,
  maybe,
  nullable,
  omitEmpty,
  omitUnset,
  optional,
  preset,
  settings,
  titled,
  unprinted,
  unselected,
} from './composed';
export { JsonReading } from './json-reading';
export { MapReading } from './map-reading';
export { float32, float64, index, int, safeUint64, uint, uint32, uint64, uint8 } from './numbers';
export { Problem, type Reading } from './reading';
export {
  as,
  first,
  joined,
  omitting,
  prefixed,
  record,
  selectorsOf,
  type FromField,
  type GivenRecord,
  type JoinedType,
  type MemberTypes,
  type PrintedRecord,
  type RecordOf,
  type RecordOptions,
  type RecordType,
} from './record';
export { numberText, scalar } from './scalar';
export {
  anything,
  bool,
  duration,
  durationText,
  named,
  oneOf,
  printedAsText,
  readableDuration,
  text,
  time,
} from './scalars';
export type { Selector, Selectors } from './selector';
export type { PrintedOf, PrintedType, Type, ValueOf } from './type';
