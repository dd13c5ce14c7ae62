/**
 * Finds stored prepared queries, and fills in their templates.
 * @packageDocumentation
 */
export { conflictOf, findQuery, isAboveQuery, stored, type StoredQuery } from './lookup';
export { compileTemplate, isTemplate } from './template';
