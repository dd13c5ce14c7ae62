import * as api from '@tribune/http-api';
import { FEATURE_GATE_SETTING, LINKED_ADDRESSES, PREPARED_QUERY, VIRTUAL_ADDRESS_POOL } from '@tribune/model';
import type { GateChoice } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import { formOf } from '../forms/described';
import { durations, flags, integers, structure, texts } from '../forms/form';
import { RECORD } from '../state/consul-rows';
import { recordOf, valueOf, type Exported } from './snapshot-record';

const SYSTEM_METADATA_RECORD = 31;

const query = formOf(api.preparedQuery);
const metadata = structure({ ...texts('Key', 'Value'), ...integers('CreateIndex', 'ModifyIndex') });
const autopilot = structure({
  ...flags('CleanupDeadServers', 'DisableUpgradeMigration'),
  ...durations('LastContactThreshold', 'ServerStabilizationTime'),
  ...integers('MaxTrailingLogs', 'MinQuorum', 'CreateIndex', 'ModifyIndex'),
  ...texts('RedundancyZoneTag', 'UpgradeVersionTag'),
});

export function* queryRecords({ entries }: ReadTables): Generator<Exported> {
  for (const row of entries.ofKind(PREPARED_QUERY)) yield recordOf(RECORD.preparedQuery, query, valueOf(row));
}

/** Consul 1.22 cannot restore the record of feature gates, so they are left out. */
export function* settingRecords({ settings }: ReadTables): Generator<Exported> {
  const row = settings.get(api.AUTOPILOT_SETTING);
  if (row) yield recordOf(RECORD.autopilot, autopilot, valueOf(row));
  const gates = JSON.parse(settings.get(FEATURE_GATE_SETTING)?.value ?? '{}') as Record<string, GateChoice>;
  for (const name of Object.keys(gates)) yield { what: 'feature gates', name };
}

/** These records must follow the catalog and the configuration entries, so that restoring those assigns no virtual addresses. */
export function* metadataRecords({ entries }: ReadTables, index: number): Generator<Exported> {
  const record = (Key: string, Value: string): Buffer =>
    recordOf(SYSTEM_METADATA_RECORD, metadata, { Key, Value, CreateIndex: index, ModifyIndex: index });
  yield record('intention-format', 'config-entry');
  if (entries.get(VIRTUAL_ADDRESS_POOL.kind, VIRTUAL_ADDRESS_POOL.name)) yield record('virtual-ips', 'true');
  if (entries.get(LINKED_ADDRESSES.kind, LINKED_ADDRESSES.name)) yield record('virtual-ips-term-gateway', 'true');
}
