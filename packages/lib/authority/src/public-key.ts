import { createPublicKey, type KeyObject } from 'node:crypto';
import { invalidArgument } from '@tribune/protocol';

/** Reads the key of a request for a certificate. */
export function keyIn(publicKey: string): KeyObject {
  try {
    return createPublicKey(publicKey);
  } catch {
    throw invalidArgument('public_key', 'must be a public key in PEM');
  }
}
