import { hash } from 'node:crypto';
import { unscoped, type StoredName } from '@tribune/tenancy';

/**
 * The name of a token's entry. A token is found by the hash of its secret, so secrets are never compared character by character,
 * which would tell how much of a guess is right.
 */
export const secretName = (secret: string): StoredName => unscoped(hash('sha256', secret, 'base64url'));

/** The `Hash` of an object, which tells whether two are the same. Consul has one of the same length from another function. */
export const contentHash = (parts: readonly string[]): string => hash('sha256', JSON.stringify(parts), 'base64');
