import type { HttpClient } from '@tribune/agent-client/http-client';
import { formatGoDuration, type AnswerOf, type HttpApi } from '@tribune/http-api';
import { CommandError, withContext } from '../../errors/command-error';
import { formatFlag, isJson } from '../../flags/format-flag';
import { duration, type Flag, optionalToggle, optionalUint, text } from '../../flags/flag';
import { messageFlag } from '../../flags/message-flag';
import { type JsonObject, printJson } from '../../json/exact-json';
import { command } from '../command';

export type AutopilotConfig = AnswerOf<HttpApi['GET /v1/operator/autopilot/configuration']>;

export const readConfig = (client: HttpClient): Promise<AutopilotConfig> =>
  client.ask('GET /v1/operator/autopilot/configuration');

export const autopilotGetConfig = command({
  usage: 'operator autopilot get-config [options]',
  about: '  Displays the current Autopilot configuration.',
  api: 'server',
  flags: formatFlag,
  async run({ flags: { format }, terminal, client }) {
    const wantsJson = isJson(format);
    const config = await withContext('Error querying Autopilot configuration', () => readConfig(client()));
    if (wantsJson) {
      terminal.print(printJson(config, '    '));
      return 0;
    }
    const row = (name: string, value: unknown): void => terminal.print(`${name} = ${String(value)}`);
    row('CleanupDeadServers', config.CleanupDeadServers);
    row('LastContactThreshold', config.LastContactThreshold);
    row('MaxTrailingLogs', config.MaxTrailingLogs);
    row('MinQuorum', config.MinQuorum);
    row('ServerStabilizationTime', config.ServerStabilizationTime);
    row('RedundancyZoneTag', JSON.stringify(config.RedundancyZoneTag));
    row('DisableUpgradeMigration', config.DisableUpgradeMigration);
    row('UpgradeVersionTag', JSON.stringify(config.UpgradeVersionTag));
    return 0;
  },
});

/** Undefined when not given: an empty text clears the tag. */
const optionalText = (help: string): Flag<string | undefined> => ({
  ...text(help),
  placeholder: 'value',
  initial: undefined,
});

export const autopilotSetConfig = command({
  usage: 'operator autopilot set-config [options]',
  about: '  Modifies the current Autopilot configuration. What is not given stays as it is.',
  api: 'server',
  flags: {
    ...messageFlag,
    'cleanup-dead-servers': optionalToggle(
      'Controls whether dead servers will be removed automatically when new ones are successfully added. Must be one of `true|false`.',
      'true|false',
    ),
    'disable-upgrade-migration': optionalToggle(
      'Controls whether newer servers are added as before, although `-upgrade-version-tag` is set. Must be one of `true|false`.',
      'true|false',
    ),
    'last-contact-threshold': duration(
      'Controls the maximum amount of time a server can go without contact from the leader before being considered unhealthy. Must be a duration value such as `200ms`.',
      '200ms',
    ),
    'max-trailing-logs': optionalUint(
      'Controls the maximum number of log entries that a server can trail the leader by before being considered unhealthy.',
    ),
    'min-quorum': optionalUint(
      'Sets the minimum number of servers required in a cluster before autopilot is allowed to prune dead servers.',
    ),
    'redundancy-zone-tag': optionalText(
      'Controls the node_meta tag name used for separating servers into different redundancy zones. One server of each zone votes.',
    ),
    'server-stabilization-time': duration(
      "Controls the minimum amount of time a server must be stable in the 'healthy' state before being added to the cluster. Must be a duration value such as `10s`.",
      '10s',
    ),
    'upgrade-version-tag': optionalText(
      'The node_meta tag with a version, such as 7 or 1.2.0: servers with a newer one take over from the others when they are enough.',
    ),
  },
  async run({ flags, terminal, client }) {
    const before = await withContext('Error querying Autopilot configuration', () => readConfig(client()));
    const wanted = changed(before, flags);
    const isSet = await withContext('Error setting Autopilot configuration', () =>
      client().ask(
        'PUT /v1/operator/autopilot/configuration',
        { cas: before.ModifyIndex },
        { body: printJson(wanted) },
      ),
    );
    if (!isSet) throw new CommandError('Configuration could not be atomically updated, please try again');
    terminal.print('Configuration updated!');
    return 0;
  },
});

interface Changes {
  readonly 'cleanup-dead-servers': boolean | undefined;
  readonly 'disable-upgrade-migration': boolean | undefined;
  readonly 'last-contact-threshold': number | undefined;
  readonly 'max-trailing-logs': bigint | undefined;
  readonly 'min-quorum': bigint | undefined;
  readonly 'redundancy-zone-tag': string | undefined;
  readonly 'server-stabilization-time': number | undefined;
  readonly 'upgrade-version-tag': string | undefined;
}

function changed(before: AutopilotConfig, flags: Changes): JsonObject {
  const time = (given: number | undefined, old: string): string =>
    given === undefined ? old : formatGoDuration(given);
  return {
    ...before,
    CleanupDeadServers: flags['cleanup-dead-servers'] ?? before.CleanupDeadServers,
    DisableUpgradeMigration: flags['disable-upgrade-migration'] ?? before.DisableUpgradeMigration,
    LastContactThreshold: time(flags['last-contact-threshold'], before.LastContactThreshold),
    MaxTrailingLogs: flags['max-trailing-logs'] ?? before.MaxTrailingLogs,
    MinQuorum: flags['min-quorum'] ?? before.MinQuorum,
    RedundancyZoneTag: flags['redundancy-zone-tag'] ?? before.RedundancyZoneTag,
    ServerStabilizationTime: time(flags['server-stabilization-time'], before.ServerStabilizationTime),
    UpgradeVersionTag: flags['upgrade-version-tag'] ?? before.UpgradeVersionTag,
  };
}
