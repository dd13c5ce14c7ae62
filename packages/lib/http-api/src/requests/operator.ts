import { formatGoDuration } from '../text/go-duration';
import { bool, initially, preset, readableDuration, record, text, uint64, uint8, type ValueOf } from '../type';

/** Name under which the configuration of autopilot is stored. */
export const AUTOPILOT_SETTING = 'autopilot';

/** The body of `PUT /v1/operator/autopilot/configuration`, and the form in which the setting is stored. Absent members have defaults. */
export const autopilotRequest = record(
  'AutopilotConfiguration',
  {
    CleanupDeadServers: preset(bool, true),
    LastContactThreshold: initially(readableDuration, 200e6),
    MaxTrailingLogs: preset(uint64, 250n),
    MinQuorum: uint64,
    ServerStabilizationTime: initially(readableDuration, 10e9),
    RedundancyZoneTag: text,
    DisableUpgradeMigration: bool,
    UpgradeVersionTag: text,
    CreateIndex: uint64,
    ModifyIndex: uint64,
  },
  { goName: 'api.AutopilotConfiguration' },
);
export type Autopilot = ValueOf<typeof autopilotRequest>;

export const autopilotJson = (config: Autopilot): Record<string, unknown> => ({
  CleanupDeadServers: config.CleanupDeadServers,
  LastContactThreshold: formatGoDuration(config.LastContactThreshold),
  MaxTrailingLogs: config.MaxTrailingLogs,
  MinQuorum: config.MinQuorum,
  ServerStabilizationTime: formatGoDuration(config.ServerStabilizationTime),
  RedundancyZoneTag: config.RedundancyZoneTag,
  DisableUpgradeMigration: config.DisableUpgradeMigration,
  UpgradeVersionTag: config.UpgradeVersionTag,
});

/** The body of `PUT /v1/operator/feature/{name}`. */
export const featureGateRequest = record(
  'FeatureGateSetRequest',
  { Enabled: bool },
  { goName: 'api.FeatureGateSetRequest' },
);

/** The body of install, use and remove; only the key is used. */
export const keyringRequest = record('keyringArgs', {
  Key: text,
  Token: text,
  RelayFactor: uint8,
  LocalOnly: bool,
});

export const writeFreezeRequest = record('WriteFreezeRequest', { Enabled: bool });

export const tenancyRequest = record('TenancyRequest', { Enabled: bool });
