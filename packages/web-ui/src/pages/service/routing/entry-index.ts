import { casOf } from '../../../api/original';
import { call } from '../../../api/request';
import { entryText, type ConfigEntry } from './entry';

/** An entry as it was on the screen. One that does not exist has no text, and the index 0. */
export interface SeenEntry {
  readonly text: string;
  readonly index: number;
}

export const seenEntry = (entry: ConfigEntry | undefined): SeenEntry => ({
  text: entry ? entryText(entry) : '',
  index: entry?.ModifyIndex ?? 0,
});

/** Returns `cas` for it. */
export const indexOfEntry = (kind: string, name: string, { text, index }: SeenEntry): Promise<number> =>
  casOf(index, {
    noun: 'entry',
    read: (dc) => call('GET /v1/config/{kind}/{name}', { kind, name, dc }),
    isSeen: (original) => entryText(original) === text,
  });
