import { CHOSEN_ADDRESSES, KEY_PROPOSAL, OVERRIDE_KINDS, STAGED_KEY } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import type { Omission } from './snapshot-record';

/** Users write these kinds of entries, and Consul restores none of them. The kinds that are neither here nor exported are bookkeeping. */
const NAMES: Readonly<Record<string, string>> = {
  [KEY_PROPOSAL]: 'proposed changes of keys',
  [STAGED_KEY]: 'canary values of keys',
  [CHOSEN_ADDRESSES]: 'manually assigned virtual addresses',
};

export function* ownEntries({ entries }: ReadTables): Generator<Omission> {
  for (const [kind, what] of Object.entries(NAMES)) for (const { name } of entries.ofKind(kind)) yield { what, name };
  for (const { kind, name } of entries.ofKinds(OVERRIDE_KINDS)) {
    const node = kind.slice(OVERRIDE_KINDS.length);
    yield { what: 'maintenance, drains and weights set at a server', name: name === '' ? node : `${node}/${name}` };
  }
}
