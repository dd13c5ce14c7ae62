/**
 * The `tribune` command: Consul's command line over the HTTP API.
 * @packageDocumentation
 */
export { fishScript } from './completion/shells';
export type { Manual } from './commands/command';
export { stateOfFile } from './commands/migrate/datacenter-state';
export { commands, manualOf, type Group } from './commands/tree';
export { clientFlags, serverFlags } from './flags/http-flags';
export { ENVIRONMENT, manPage } from './manual/man-page';
