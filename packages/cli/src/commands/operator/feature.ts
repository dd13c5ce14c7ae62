import { parseBool } from '@tribune/formats/go-flags';
import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { CommandError, expectArguments, withContext } from '../../errors/command-error';
import { text } from '../../flags/flag';
import { formatFlag, isJson } from '../../flags/format-flag';
import { messageFlag } from '../../flags/message-flag';
import { parseFlags } from '../../flags/parse-flags';
import { printJson } from '../../json/exact-json';
import { columns } from '../../output/columns';
import { command } from '../command';

type Gate = AnswerOf<HttpApi['GET /v1/operator/feature/{name}']>;

export const featureList = command({
  usage: 'operator feature list [options]',
  about: '  Displays all feature gates: what was chosen, and what holds.',
  api: 'server',
  flags: formatFlag,
  async run({ flags: { format }, args, terminal, client }) {
    expectArguments(args);
    const wantsJson = isJson(format);
    const gates = await withContext('Error querying feature gates', () => client().ask('GET /v1/operator/features'));
    terminal.print(shown(gates, wantsJson));
    return 0;
  },
});

export const featureGet = command({
  usage: 'operator feature get [options] <name>',
  about: '  Displays a feature gate: what was chosen, and what holds.',
  api: 'server',
  flags: formatFlag,
  async run({ flags: { format }, args: [name, ...others], terminal, client }) {
    if (name === undefined || others.length > 0) throw new CommandError('Exactly one feature name is required');
    const wantsJson = isJson(format);
    const gate = await withContext('Error querying feature gate', () =>
      client().ask('GET /v1/operator/feature/{name}', { name }),
    );
    terminal.print(shown([gate], wantsJson));
    return 0;
  },
});

const setFlags = {
  cas: text('Only if the gates have this policy index. Empty or 0: always.', '', 'index'),
  ...formatFlag,
};

export const featureSet = command({
  usage: 'operator feature set [options] <name> <enabled|disabled>',
  about: `  Opens or closes a feature gate for the whole datacenter. -cas and -format
  may also stand behind the name and the value.

      $ tribune operator feature set api-gateway-upstream-routing enabled`,
  api: 'server',
  flags: { ...messageFlag, ...setFlags },
  async run({ flags, args: [name, value, ...others], terminal, client }) {
    const { values: later, args } = parseFlags(setFlags, others);
    if (name === undefined || value === undefined || args.length > 0)
      throw new CommandError('A feature name and enabled|disabled value are required');
    const wantsJson = isJson(later.format === 'pretty' ? flags.format : later.format);
    const cas = indexOf(later.cas || flags.cas);
    const body = printJson({ Enabled: isEnabled(value) });
    const { Applied, Feature } = await withContext('Error updating feature gate', () =>
      client().ask('PUT /v1/operator/feature/{name}', { name, cas }, { body }),
    );
    if (!Applied) throw new CommandError(`Feature gate was not updated because policy index ${cas ?? 0} did not match`);
    terminal.print(shown([Feature], wantsJson));
    return 0;
  },
});

/** `jq` prints `null` for what is missing. */
function indexOf(given: string): number | undefined {
  if (given === '' || given === 'null') return undefined;
  if (/^\d+$/.test(given)) return Number(given) || undefined;
  throw new CommandError(`Invalid -cas value ${JSON.stringify(given)}: expected a policy index integer`);
}

function isEnabled(value: string): boolean {
  if (value === 'enabled' || value === 'disabled') return value === 'enabled';
  try {
    return parseBool(value);
  } catch {
    throw new CommandError(
      `Invalid enabled value ${JSON.stringify(value)}: expected enabled, disabled, true, or false`,
    );
  }
}

const HEADER = [
  ...['Name', 'Stage', 'Desired', 'Effective', 'Eligible', 'Source', 'Reason'],
  ...['Min Version', 'Policy Index', 'Status Index'],
];

function shown(gates: readonly Gate[], asJson: boolean): string {
  if (asJson) return printJson(gates, '  ');
  const rows = gates.map((one) => [
    ...[one.Name, one.Stage, one.DesiredEnabled, one.EffectiveEnabled, one.Eligible, one.Source, one.Reason],
    ...[one.MinVersion, one.PolicyIndex, one.StatusIndex],
  ]);
  return columns([HEADER, ...rows.map((row) => row.map(String))]);
}
