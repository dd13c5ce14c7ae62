import { Autopilot, autopilotRequest, decodeJson } from '@tribune/http-api';
import type { SettingRow } from '@tribune/state-store';

export function autopilotOf(row: SettingRow | undefined): Autopilot {
  return row ? decodeJson(row.value, autopilotRequest, false) : autopilotRequest.zero;
}
