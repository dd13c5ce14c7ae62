/**
 * The history of the replicated state: who changed what, and when. Each server writes the changes that it applies to a database of its
 * own.
 * @packageDocumentation
 */
export { LevelDatabase } from './database/level-database';
export { Journal } from './journal';
export { journalDefaults, type JournalOptions } from './options';
export type { OtherServer } from './recording/gap-filler';
