import { MsgpackWriter } from '@tribune/formats/msgpack';
import type { EntryRow } from '@tribune/state-store';
import type { Form } from '../forms/form';

/** Names something that Consul has no place for. */
export interface Omission {
  readonly what: string;
  /** The name of the object, if it has one that users know. */
  readonly name?: string;
}

/** An export consists of the records of `state.bin`, and of what they lack. */
export type Exported = Buffer | Omission;

/** A record is its type in one byte, followed by its value. */
export function recordOf(type: number, form: Form<unknown>, value: unknown): Buffer {
  const out = new MsgpackWriter();
  form.write(value, out);
  return Buffer.concat([Buffer.of(type), out.finish()]);
}

type Indexed = Pick<EntryRow, 'createIndex' | 'modifyIndex'>;

export const raftIndexOf = (row: Indexed): { readonly CreateIndex: number; readonly ModifyIndex: number } => ({
  CreateIndex: row.createIndex,
  ModifyIndex: row.modifyIndex,
});

/** The JSON value of an entry or a setting, with its indexes. */
export const valueOf = (row: Indexed & Pick<EntryRow, 'value'>): object => ({
  ...(JSON.parse(row.value) as object),
  ...raftIndexOf(row),
});
