import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { CommandError, expectArguments } from '../../errors/command-error';
import { text, texts, toggle, uint } from '../../flags/flag';
import { formatFlag, isJson } from '../../flags/format-flag';
import { tenancyFlags } from '../../flags/http-flags';
import { messageFlag } from '../../flags/message-flag';
import { printJson } from '../../json/exact-json';
import { columns } from '../../output/columns';
import { colouredDiff } from '../../output/diff-colours';
import { oneLine } from '../../output/printable';
import { readArgument } from '../../terminal/read-argument';
import type { Terminal } from '../../terminal/terminal';
import { command } from '../command';
import { refuseLeadingSlash, withoutSlash } from './key';
import { describeDifference, sideOf } from './value-difference';

type Change = AnswerOf<HttpApi['GET /v1/key-changes']>[number];
type Outcome = AnswerOf<HttpApi['PUT /v1/key-change/propose/{key}']>;
type State = Outcome['State'];

const STATES: Readonly<Record<State, (key: string) => string>> = {
  waiting: (key) => `The change waits for a second token: tribune kv approve ${key}`,
  staged: (key) => `The first clients have the value. For all: tribune kv release ${key}`,
  done: (key) => `Success! Data written to: ${key}`,
};

function report(terminal: Terminal, key: string, { State, Nodes, Warnings = [] }: Outcome): void {
  const isUnreached = State === 'staged' && Nodes === 0 && Warnings.length > 0;
  terminal.print(
    isUnreached ? `The canary value is stored. To end it: tribune kv withdraw ${key}` : STATES[State](key),
  );
  if (Nodes) terminal.printError(Nodes === 1 ? '1 node matches.' : `${Nodes} nodes match.`);
  for (const warning of Warnings) terminal.printError(`WARNING: ${oneLine(warning)}.`);
}

function keyIn(args: readonly string[]): string {
  const key = withoutSlash(args[0] ?? '');
  if (key === '') throw new CommandError('Error! Missing KEY argument');
  return key;
}

const idFlag = {
  id: text("The ID of the change, as 'kv changes' shows it. The command fails if another change has replaced it."),
};
const idOf = ({ id }: { readonly id: string }): { id?: string } => (id === '' ? {} : { id });

/** None of these is in Consul. */
export const kvPropose = command({
  usage: 'kv propose [options] KEY [DATA]',
  about: `  Proposes a value for a key. If a rule requires approval, a second token must
  approve the value before any client gets it.

      $ tribune kv propose -message="more connections" shop/db '{"pool": 50}'

  A canary rollout gives the value to a share of the machines first, or to those
  whose agents have a label (node_meta). It is rolled back after an hour, unless
  it was released:

      $ tribune kv propose -first=ring=canary -service=shop shop/db @db.json
      $ tribune kv release shop/db`,
  api: 'server',
  flags: {
    delete: toggle('Propose to delete the key.'),
    first: texts(
      'Who gets the value first: a share of the machines such as 10%, or a label of their agents such as ring=canary. node=NAME and token=ACCESSOR are labels, too. This flag may be specified multiple times.',
    ),
    flags: uint('Unsigned integer value to assign to this key-value pair.'),
    for: text('With -first: the time after which the value goes back, unless it was released. Default: 1h.'),
    service: text('With -first: the value also goes back when more instances of this service fail.'),
    ...messageFlag,
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    expectArguments(args, 2);
    const key = args[0] ?? '';
    if (key === '') throw new CommandError('Error! Missing KEY argument');
    refuseLeadingSlash(key);
    const body = await readArgument(args[1] ?? '', terminal.stdin);
    const query = {
      ...(flags.delete ? { delete: true as const } : {}),
      ...(flags.first.length > 0 ? { first: flags.first } : {}),
      ...(flags.flags === 0n ? {} : { flags: flags.flags }),
      ...(flags.for === '' ? {} : { for: flags.for }),
      ...(flags.service === '' ? {} : { service: flags.service }),
    };
    report(terminal, key, await client().ask('PUT /v1/key-change/propose/{key}', { key, ...query }, { body }));
    return 0;
  },
});

export const kvApprove = command({
  usage: 'kv approve [options] KEY',
  about: `  Approves the proposed change of a key. Its author cannot do that. With the ID
  that 'kv changes' shows, only the change that you have reviewed is approved.

      $ tribune kv changes -diff shop/db
      $ tribune kv approve -id=42 shop/db`,
  api: 'server',
  flags: { ...idFlag, ...messageFlag, ...tenancyFlags },
  async run({ flags, args, terminal, client }) {
    expectArguments(args, 1);
    const key = keyIn(args);
    report(terminal, key, await client().ask('PUT /v1/key-change/approve/{key}', { key, ...idOf(flags) }));
    return 0;
  },
});

export const kvRelease = command({
  usage: 'kv release [options] KEY',
  about: `  Releases a canary value to all clients.

      $ tribune kv release shop/db`,
  api: 'server',
  flags: { ...idFlag, ...messageFlag, ...tenancyFlags },
  async run({ flags, args, terminal, client }) {
    expectArguments(args, 1);
    const key = keyIn(args);
    report(terminal, key, await client().ask('PUT /v1/key-change/release/{key}', { key, ...idOf(flags) }));
    return 0;
  },
});

export const kvWithdraw = command({
  usage: 'kv withdraw [options] KEY',
  about: `  Withdraws a proposal, or rolls back a canary value. The canaries then read the
  stored value again.

      $ tribune kv withdraw shop/db`,
  api: 'server',
  flags: { ...idFlag, ...messageFlag, ...tenancyFlags },
  async run({ flags, args, terminal, client }) {
    expectArguments(args, 1);
    const key = keyIn(args);
    if (!(await client().ask('PUT /v1/key-change/withdraw/{key}', { key, ...idOf(flags) })))
      throw new CommandError(`Error! Nothing waits for: ${key}`);
    terminal.print(`Success! Withdrawn: ${key}`);
    return 0;
  },
});

export const kvChanges = command({
  usage: 'kv changes [options] [PREFIX]',
  about: `  Lists the proposals that await approval, and the canary rollouts.

      $ tribune kv changes
      $ tribune kv changes -diff shop/`,
  api: 'server',
  flags: { diff: toggle('Also show the differences.'), ...formatFlag, ...tenancyFlags },
  async run({ flags: { diff, format }, args, terminal, client }) {
    expectArguments(args, 1);
    const wantsJson = isJson(format);
    const changes = await client().ask('GET /v1/key-changes', { prefix: withoutSlash(args[0] ?? '') });
    if (wantsJson) terminal.print(printJson(changes, '    '));
    else if (changes.length === 0) terminal.print('No change waits.');
    else
      terminal.print(
        [
          columns([HEAD, ...changes.map(rowOf)]),
          ...(diff ? changes.map((one) => `\n${colouredDiff(differenceOf(one), terminal)}`) : []),
        ].join('\n'),
      );
    return 0;
  },
});

const HEAD = ['Key', 'State', 'First', 'Until', 'Author', 'Reason', 'ID'];

const rowOf = ({ ID, Key, State, First, Until, Author, AuthorName, Reason, Ended }: Change): string[] => [
  Key,
  State,
  First?.join(', ') ?? '-',
  State === 'staged' && Until ? Until : '-',
  AuthorName || Author || '-',
  Ended ?? Reason ?? '',
  ID ?? '',
];

const bytesOf = (value: string | null): Buffer | undefined =>
  value === null ? undefined : Buffer.from(value, 'base64');

const differenceOf = ({ Key, Before, BeforeFlags = 0, Value, Flags }: Change): string =>
  describeDifference(
    Key,
    sideOf(bytesOf(Before), 'now', String(BeforeFlags)),
    sideOf(bytesOf(Value), 'proposed', String(Flags)),
  );
