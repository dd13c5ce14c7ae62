import { gateChoices, type FeatureGate } from '@tribune/model';
import type { SettingRow } from '@tribune/state-store';

/** A gate as Consul 2.1 prints it. `row` is the setting with the choices, which exists when all servers know it. */
export function featureGateJson({ name, description, owner }: FeatureGate, row: SettingRow): Record<string, unknown> {
  const choice = gateChoices(row.value)[name];
  const isEnabled = choice?.enabled ?? false;
  return {
    Name: name,
    Stage: 'experimental',
    MinVersion: '2.1.0',
    DefaultEnabled: false,
    BeforeMinimumVersion: 'disabled',
    Description: description,
    Owner: owner,
    DesiredEnabled: isEnabled,
    EffectiveEnabled: isEnabled,
    Eligible: true,
    Source: choice?.source ?? 'registry-default',
    Reason: `${choice?.source ?? 'default'}-${isEnabled ? 'enabled' : 'disabled'}`,
    PolicyIndex: row.modifyIndex,
    StatusIndex: row.modifyIndex,
  };
}
