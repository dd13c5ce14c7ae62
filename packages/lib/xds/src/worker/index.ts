/** The process that configures the proxies of a large mesh. */
export { commandLineSpecs } from './command-line';
export { createXdsProcess } from './xds-process';
