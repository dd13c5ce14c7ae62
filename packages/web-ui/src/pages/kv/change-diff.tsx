import type { RowOf } from '../../api/request';
import { Diff } from '../../parts/diff/diff';
import { bytesOf, formatOf, shownAs } from './value';

export type Change = RowOf<'GET /v1/key-changes'>;

export function ChangeDiff({ change: { Key, Before, Value } }: { readonly change: Change }) {
  const shown = (value: string | null): string => shownAs(bytesOf(value ?? ''), formatOf(Key, bytesOf(value ?? '')));
  return (
    <Diff
      label={`What the change of ${Key} does`}
      before={shown(Before)}
      after={shown(Value)}
      language={languageOf(Key, Value ?? Before)}
    />
  );
}

function languageOf(key: string, value: string | null) {
  const format = formatOf(key, bytesOf(value ?? ''));
  return format === 'binary' ? 'text' : format;
}
