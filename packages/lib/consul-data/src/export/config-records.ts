import type { PackedValue } from '@tribune/formats/msgpack';
import { CONFIG_ENTRY_KINDS } from '@tribune/model';
import type { EntryRow, ReadTables } from '@tribune/state-store';
import { unpackAt } from '../archive/unpack';
import { differingFields } from '../compare/differing-fields';
import { entryForm } from '../forms/entries';
import { sealed, structure, text } from '../forms/form';
import { freeEntry } from '../forms/free-edition';
import { configEntryRequestOf, type ConfigEntryRequest } from '../state/consul-config-entry';
import { RECORD } from '../state/consul-rows';
import { recordOf, valueOf, type Exported } from './snapshot-record';

/** Consul 1.22 panics when it restores any other kind. That includes sameness groups, which need Consul Enterprise. */
const RESTORED_KINDS: ReadonlySet<string> = new Set([
  'service-defaults',
  'proxy-defaults',
  'service-router',
  'service-splitter',
  'service-resolver',
  'ingress-gateway',
  'terminating-gateway',
  'service-intentions',
  'mesh',
  'exported-services',
  'api-gateway',
  'bound-api-gateway',
  'http-route',
  'tcp-route',
  'file-system-certificate',
  'inline-certificate',
  'jwt-provider',
]);

export function* configRecords({ entries }: ReadTables): Generator<Exported> {
  for (const kind of CONFIG_ENTRY_KINDS) {
    for (const row of entries.ofKind(kind)) {
      if (RESTORED_KINDS.has(kind)) yield* entryRecord(row);
      else yield { what: `configuration entries of kind ${kind}`, name: row.name };
    }
  }
}

function* entryRecord(row: EntryRow): Generator<Exported> {
  const { kind, name } = row;
  const request = sealed(text, structure({ Entry: entryForm(kind) }));
  const Entry = freeEntry({ ...valueOf(row), Kind: kind });
  const record = recordOf(RECORD.configEntry, request, [kind, { Entry }]);
  yield record;
  for (const field of lostFields(row, record))
    yield { what: 'fields of configuration entries', name: `${kind}/${name}: ${field}` };
}

/** The record is read again, so that no list of the fields that Consul lacks has to be kept. */
function lostFields(row: EntryRow, record: Buffer): readonly string[] {
  const { value } = unpackAt(record, 1) as { readonly value: PackedValue };
  const restored = (configEntryRequestOf(value) as ConfigEntryRequest).row;
  return differingFields(JSON.parse(row.value), JSON.parse(restored.value));
}
