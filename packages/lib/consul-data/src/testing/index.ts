/**
 * Recorded files of Consul with something that has no place here.
 * @packageDocumentation
 */
export { addNetworkArea, withNetworkArea } from './network-area';
export { consulArchiveOf, ENTERPRISE_RECORDS, ENTERPRISE_TOKENS } from './enterprise-snapshot';
