import type { PackedMap, PackedValue } from '@tribune/formats/msgpack';
import { FEATURE_GATE_SETTING, type GateChoice } from '@tribune/model';
import type { Command, ReadTables, SettingRow } from '@tribune/state-store';
import { indexesOf, indexOf, membersOf, textOf } from './consul-json';

/**
 * What was chosen for the feature gates of Consul 2.1, from a record or a request. Undefined for one with their status only, which
 * follows from the choices.
 */
export function featureGatesOf(value: PackedValue): SettingRow | undefined {
  const given = membersOf(value, 'FeatureGates').get('Policy');
  if (!given) return undefined;
  const policy = membersOf(given, 'FeatureGates.Policy');
  const settings = membersOf(policy.get('Settings') ?? new Map(), 'FeatureGates.Settings');
  const choices = [...settings].map(([name, one]) => [name, choiceOf(membersOf(one, 'FeatureGates.Settings'))]);
  return { name: FEATURE_GATE_SETTING, value: JSON.stringify(Object.fromEntries(choices)), ...indexesOf(policy) };
}

/** Undefined also for a request that another one has overtaken. */
export function featureGatesCommand(value: PackedValue, { settings }: ReadTables): Command | undefined {
  const row = featureGatesOf(value);
  const expected = indexOf(membersOf(value, 'FeatureGates'), 'ExpectedPolicyIndex');
  // A request that changes nothing raises the index there, but not here.
  const isOvertaken = expected < (settings.get(FEATURE_GATE_SETTING)?.modifyIndex ?? 0);
  return row && !isOvertaken ? { type: 'setting', name: row.name, value: row.value } : undefined;
}

const choiceOf = (setting: PackedMap): GateChoice => ({
  enabled: setting.get('Enabled') === true,
  source: textOf(setting, 'Source') === 'bootstrap' ? 'bootstrap' : 'operator',
});
