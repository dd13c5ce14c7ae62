/**
 * A journal without a disk, for tests.
 * @packageDocumentation
 */
export { MemoryDatabase } from '../database/memory-database';
