import { Injectable } from '@nestjs/common';
import { Fence, Writes, type Requester } from '@tribune/replica';
import { FEATURE_GATE_SETTING, FEATURE_GATES, gateChoices, type FeatureGate } from '@tribune/model';
import { setting, type SettingRow } from '@tribune/state-store';
import { HttpError, notFound } from '@tribune/platform/http-error';
import { featureGateJson } from './feature-gate.json';

export interface GateChange {
  readonly enabled: boolean;
  /** The index of the setting at which the change is valid. 0: any. */
  readonly atIndex: number;
}

/** Changes the feature gates of the datacenter. */
@Injectable()
export class FeatureGates {
  constructor(
    private readonly fence: Fence,
    private readonly writes: Writes,
  ) {}

  /** Not applied if somebody else was faster. */
  async set(gate: FeatureGate, { enabled, atIndex }: GateChange, by: Requester): Promise<Record<string, unknown>> {
    const before = await this.row();
    const outcome = (isApplied: boolean, row: SettingRow): Record<string, unknown> => ({
      Applied: isApplied,
      Feature: featureGateJson(gate, row),
    });
    if (atIndex !== 0 && atIndex !== before.modifyIndex) return outcome(false, before);
    const choices = gateChoices(before.value);
    const { [gate.name]: choice } = choices;
    if (choice?.enabled === enabled && choice.source === 'operator') return outcome(true, before);
    const value = JSON.stringify({ ...choices, [gate.name]: { enabled, source: 'operator' } });
    const command = { type: 'setting', name: FEATURE_GATE_SETTING, value, cas: before.modifyIndex } as const;
    return outcome(await this.writes.ask(command, by), await this.row());
  }

  private async row(): Promise<SettingRow> {
    const read = await this.fence.read([{ kind: 'settings' }], false, (tables) =>
      setting(tables, FEATURE_GATE_SETTING),
    );
    return knownRow(read.value.value);
  }
}

/** In Consul's words, without those about its own parts. */
export function knownRow(row: SettingRow | undefined): SettingRow {
  if (!row) throw new HttpError(503, 'the feature gates are not initialized yet: not all servers know them');
  return row;
}

export function gateNamed(name: string): FeatureGate {
  const gate = FEATURE_GATES.find((one) => one.name === name);
  if (!gate) throw notFound(`unknown feature gate ${JSON.stringify(name)}`);
  return gate;
}
