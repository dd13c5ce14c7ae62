/** For tests of packages that use this one. */
export { keyRule } from './replication-rule';
export { askForWhole } from '@tribune/pipeline/forwarding';
