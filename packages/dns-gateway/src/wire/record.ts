import { TYPE } from './codes';
import type { Name } from './name';

/** A resource record before it is encoded. Class is always IN. */
export interface ResourceRecord {
  readonly owner: Name;
  /** Seconds. */
  readonly ttl: number;
  readonly data: RecordData;
}

export type RecordData =
  | { readonly type: typeof TYPE.A | typeof TYPE.AAAA; readonly address: Uint8Array }
  | { readonly type: typeof TYPE.CNAME | typeof TYPE.NS | typeof TYPE.PTR; readonly target: Name }
  | {
      readonly type: typeof TYPE.SRV;
      readonly priority: number;
      readonly weight: number;
      readonly port: number;
      readonly target: Name;
    }
  /** One character-string is at most 255 bytes; longer text is split into several, which RFC 1464 readers join. */
  | { readonly type: typeof TYPE.TXT; readonly text: string }
  | {
      readonly type: typeof TYPE.SOA;
      readonly server: Name;
      readonly mailbox: Name;
      readonly serial: number;
      readonly refresh: number;
      readonly retry: number;
      readonly expire: number;
      readonly minTtl: number;
    };

/** An answer record with its additional records: the address of an SRV target comes first. */
export interface RecordGroup {
  readonly answer: ResourceRecord;
  readonly additional: readonly ResourceRecord[];
  /** Groups of a lower rank come before the others. @default 0 */
  readonly rank?: number;
  /** Within its rank, a group comes first in proportion to this positive number. @default 1 */
  readonly weight?: number;
}
