import type { Federation } from './federation';

export const PROCEDURES: Readonly<Record<string, (federation: Federation) => Promise<void>>> = {};
