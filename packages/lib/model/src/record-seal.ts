import { createHash } from 'node:crypto';
import { unscoped } from '@tribune/tenancy';

/** Each entry of this kind has the digest of the last record that an apply has written under one key. */
export const RECORD_SEAL = 'record-seal';

export const sealDigest = (data: string | Uint8Array): string => createHash('sha256').update(data).digest('base64url');

/**
 * Versions up to 0.4.0 made no seals. The leader seals their records, and then stores this entry, before it admits the first ordinary
 * write of a record. Until then, every record counts as confirmed.
 */
export const SEALS_REQUIRED = { kind: 'record-seals', name: unscoped('required') } as const;
