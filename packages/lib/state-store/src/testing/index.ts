/**
 * Builders and a state machine for tests of packages that use the state store.
 * @packageDocumentation
 */
export { aCheck, aNode, aService, aSession } from './builders';
export { harness, Harness } from './harness';
export { randomCommands } from './random-commands';
export { COMMAND_TYPES } from '../commands/command-shape';
