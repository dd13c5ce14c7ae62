import type * as Age from 'age-encryption' with { 'resolution-mode': 'import' };

/** The library is loaded only when a snapshot is encrypted or decrypted. */
export const age = (): typeof Age => require('age-encryption') as typeof Age;
