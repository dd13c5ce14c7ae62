import { expectArguments, withContext } from '../../errors/command-error';
import { formatFlag, isJson } from '../../flags/format-flag';
import { messageFlag } from '../../flags/message-flag';
import { printJson } from '../../json/exact-json';
import { command, type Command } from '../command';

const stateText = (isEnabled: boolean): string =>
  `Namespaces and admin partitions are ${isEnabled ? 'enabled' : 'disabled'}.`;

export const tenancyShow = command({
  usage: 'operator tenancy show [options]',
  about: '  Displays whether namespaces and admin partitions are enabled.',
  api: 'server',
  flags: formatFlag,
  async run({ flags, args, terminal, client }) {
    expectArguments(args);
    const wantsJson = isJson(flags.format);
    const state = await withContext('Error querying tenancy', () => client().ask('GET /v1/operator/tenancy'));
    terminal.print(wantsJson ? printJson(state, '    ') : stateText(state.Enabled));
    return 0;
  },
});

const tenancyChange = (verb: 'enable' | 'disable', about: string): Command =>
  command({
    usage: `operator tenancy ${verb} [options]`,
    about,
    api: 'server',
    flags: messageFlag,
    async run({ args, terminal, client }) {
      expectArguments(args);
      const body = printJson({ Enabled: verb === 'enable' });
      const { Enabled } = await withContext(`Failed to ${verb} namespaces and admin partitions`, () =>
        client().ask('PUT /v1/operator/tenancy', {}, { body }),
      );
      terminal.print(stateText(Enabled));
      return 0;
    },
  });

export const tenancyEnable = tenancyChange(
  'enable',
  `  Enables namespaces and admin partitions. All servers must run a version that
  has them. Existing data is in the namespace "default", and programs that name
  no namespace keep working. Responses gain the fields Namespace and Partition.`,
);

export const tenancyDisable = tenancyChange(
  'disable',
  `  Disables namespaces and admin partitions. All of them except "default" must
  have been deleted.`,
);
