/** For tests of packages that use this one. */
export { keyRule } from './replication-rule';
export { askForWhole } from '@tribune/pipeline/forwarding';
export { changeTimes } from '../replication/kv/change-times-task';
