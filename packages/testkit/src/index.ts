/**
 * Test doubles of the platform ports and of the state service. Development only.
 * @packageDocumentation
 */
export { EventHeap } from './event-heap';
export { SimClock } from './sim-clock';
export { freePort } from './free-port';
export { RecordingLogger } from './recording-logger';
export { LocalState } from './local-state/local-state';
export { LocalAuthority } from './local-authority';
export { eventually, PermanentError, WAIT_MAX_MS, type WaitOptions } from './eventually';
