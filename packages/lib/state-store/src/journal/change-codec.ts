import { NUMBER_OF, tableNumbered } from '../encoding/delta-codec';
import { EncodingError, packVersioned, viewEach } from '../encoding/packer';
import { ROW_CODECS, type Fields, type RowCodec } from '../encoding/row-codec';
import type { Change } from './change';

/** Version byte, then `[table, 1 put | 0 delete, fields, fields before]`. */
export function encodeChange(change: Change): Uint8Array {
  const { toFields } = ROW_CODECS[change.table] as RowCodec<unknown>;
  const row = toFields(change.row);
  if (change.op === 'delete') return packVersioned([NUMBER_OF[change.table], 0, row]);
  const { before } = change;
  return packVersioned([NUMBER_OF[change.table], 1, row, before ? toFields(before) : null]);
}

export function decodeChange(bytes: Uint8Array): Change {
  const changes = viewEach(bytes, (value) => changeFrom(value as Fields));
  if (changes.length === 1) return changes[0]!;
  throw new EncodingError({ code: 'STATE_ENCODING' }, 'bytes are not one change');
}

function changeFrom([number, put, row, before]: Fields): Change {
  const table = tableNumbered(number);
  const { fromFields } = ROW_CODECS[table] as RowCodec<unknown>;
  if (put !== 1) return { table, op: 'delete', row: fromFields(row as Fields) } as Change;
  const previous = before ? fromFields(before as Fields) : undefined;
  return { table, op: 'put', row: fromFields(row as Fields), before: previous } as Change;
}
