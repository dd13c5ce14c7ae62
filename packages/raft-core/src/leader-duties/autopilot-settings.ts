import { formatGoDuration, parseGoDuration } from '@tribune/http-api';
import { setting, type ReadTables } from '@tribune/state-store';

/** Consul's autopilot configuration. */
export interface AutopilotSettings {
  readonly cleanupDeadServers: boolean;
  readonly lastContactThresholdMs: number;
  readonly maxTrailingLogs: number;
  /** Dead servers are not removed below this many. */
  readonly minQuorum: number;
  /** How long a new server must be healthy before it becomes a voter. */
  readonly serverStabilizationMs: number;
  /** Node metadata with the redundancy zone; one server of each zone votes. Empty: there are no zones. */
  readonly redundancyZoneTag: string;
  /** Node metadata with the version; newer servers take over from older ones. Empty: all vote, whatever their versions. */
  readonly upgradeVersionTag: string;
  readonly disableUpgradeMigration: boolean;
}

/** Consul's defaults. */
export const autopilotDefaults: AutopilotSettings = {
  cleanupDeadServers: true,
  lastContactThresholdMs: 200,
  maxTrailingLogs: 250,
  minQuorum: 0,
  serverStabilizationMs: 10_000,
  redundancyZoneTag: '',
  upgradeVersionTag: '',
  disableUpgradeMigration: false,
};

/** The name of the cluster-wide setting. Its value is the JSON of `/v1/operator/autopilot/configuration`. */
export const AUTOPILOT_SETTING = 'autopilot';

/** The current settings; `configured` where none is stored, a field is missing, or the stored value is invalid. */
export function autopilotSettings(tables: ReadTables, configured: AutopilotSettings): AutopilotSettings {
  const row = setting(tables, AUTOPILOT_SETTING).value;
  return row && autopilotProblem(row.value) === undefined ? autopilotFromJson(row.value, configured) : configured;
}

const FIELDS: Readonly<Record<string, (value: unknown) => boolean>> = {
  CleanupDeadServers: (value) => typeof value === 'boolean',
  LastContactThreshold: isDuration,
  MaxTrailingLogs: isCount,
  MinQuorum: isCount,
  ServerStabilizationTime: isDuration,
  RedundancyZoneTag: isText,
  UpgradeVersionTag: isText,
  DisableUpgradeMigration: (value) => typeof value === 'boolean',
};

/** Why a value for {@link AUTOPILOT_SETTING} is invalid; undefined when it is valid. */
export function autopilotProblem(text: string): string | undefined {
  let given: unknown;
  try {
    given = JSON.parse(text);
  } catch {
    return 'not valid JSON';
  }
  if (typeof given !== 'object' || given === null || Array.isArray(given)) return 'must be a JSON object';
  for (const [name, isValid] of Object.entries(FIELDS)) {
    const value = (given as Readonly<Record<string, unknown>>)[name];
    if (value !== undefined && !isValid(value)) return `${name} has an invalid value: ${JSON.stringify(value)}`;
  }
  return undefined;
}

function isDuration(value: unknown): boolean {
  const ns = typeof value === 'string' ? parseGoDuration(value) : undefined;
  return ns !== undefined && Number.isFinite(ns);
}

function isCount(value: unknown): boolean {
  return typeof value === 'number' && value >= 0;
}

function isText(value: unknown): boolean {
  return typeof value === 'string';
}

/** Throws the errors of `JSON.parse`. */
export function autopilotFromJson(text: string, configured: AutopilotSettings): AutopilotSettings {
  const given = JSON.parse(text) as Readonly<Record<string, unknown>>;
  const duration = (name: string, otherwise: number): number => {
    const ns = typeof given[name] === 'string' ? parseGoDuration(given[name]) : undefined;
    return ns === undefined ? otherwise : ns / 1e6;
  };
  const value = <T extends number | string | boolean>(name: string, otherwise: T): T =>
    typeof given[name] === typeof otherwise ? (given[name] as T) : otherwise;
  return {
    cleanupDeadServers: value('CleanupDeadServers', configured.cleanupDeadServers),
    lastContactThresholdMs: duration('LastContactThreshold', configured.lastContactThresholdMs),
    maxTrailingLogs: value('MaxTrailingLogs', configured.maxTrailingLogs),
    minQuorum: value('MinQuorum', configured.minQuorum),
    serverStabilizationMs: duration('ServerStabilizationTime', configured.serverStabilizationMs),
    redundancyZoneTag: value('RedundancyZoneTag', configured.redundancyZoneTag),
    upgradeVersionTag: value('UpgradeVersionTag', configured.upgradeVersionTag),
    disableUpgradeMigration: value('DisableUpgradeMigration', configured.disableUpgradeMigration),
  };
}

export function autopilotJson(settings: AutopilotSettings): string {
  const duration = (ms: number): string => formatGoDuration(ms * 1e6);
  return JSON.stringify({
    CleanupDeadServers: settings.cleanupDeadServers,
    LastContactThreshold: duration(settings.lastContactThresholdMs),
    MaxTrailingLogs: settings.maxTrailingLogs,
    MinQuorum: settings.minQuorum,
    ServerStabilizationTime: duration(settings.serverStabilizationMs),
    RedundancyZoneTag: settings.redundancyZoneTag,
    DisableUpgradeMigration: settings.disableUpgradeMigration,
    UpgradeVersionTag: settings.upgradeVersionTag,
  });
}
