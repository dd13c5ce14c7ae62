import type * as Jose from 'jose' with { 'resolution-mode': 'import' };

/** Loaded with the first auth method: most agents have none. */
export const jose = (): typeof Jose => require('jose') as typeof Jose;
