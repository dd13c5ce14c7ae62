/**
 * The stages that every request passes, whichever interface received it.
 * @packageDocumentation
 */
export { Caller, scoped } from './caller';
export { chain } from './chain';
