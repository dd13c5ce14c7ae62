import { CommandError, expectArguments, withContext } from '../../errors/command-error';
import { text, texts, toggle } from '../../flags/flag';
import { formatFlag, isJson } from '../../flags/format-flag';
import { tenancyFlags } from '../../flags/http-flags';
import { printJson } from '../../json/exact-json';
import { command } from '../command';
import { oneLine } from '../../output/printable';

/** Not in Consul. */
export const kvReplicate = command({
  usage: 'kv replicate [options] -source=DATACENTER [PREFIX]',
  about: `  Replicates the keys below a prefix from another datacenter, once. Keys that the
  source lacks are deleted, and locks are not replicated. For continuous
  replication, add a "kv_replication" block to the configuration of the servers.

  Show what would be written:

      $ tribune kv replicate -dry-run -source=dc1 app/

  Copy to another prefix:

      $ tribune kv replicate -source=dc1 -destination=dc1/app/ app/`,
  api: 'server',
  flags: {
    source: text('Datacenter from which the keys are replicated.'),
    destination: text('Prefix in this datacenter. Defaults to the prefix in the source.'),
    exclude: texts('Prefix of keys that are not replicated. Can be specified multiple times.'),
    'both-ways': toggle('Also copy what has changed here to the source. The newer change wins.'),
    conflict: text('With -both-ways, which change stays: "newest", "source" or "destination".', 'newest'),
    'dry-run': toggle('Only list what would be written.'),
    ...formatFlag,
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    expectArguments(args, 1);
    if (flags.source === '') throw new CommandError('Error! Missing -source, the datacenter to copy from');
    const wantsJson = isJson(flags.format);
    const body = JSON.stringify({
      Source: flags.source,
      Prefix: args[0] ?? '',
      Destination: flags.destination,
      Exclude: flags.exclude,
      BothWays: flags['both-ways'],
      Conflict: flags.conflict,
      DryRun: flags['dry-run'],
    });
    const result = await withContext('Error! Failed copying keys', () =>
      client().ask('PUT /v1/internal/replication/kv', {}, { body }),
    );
    if (wantsJson) {
      terminal.print(printJson(result, '    '));
      return 0;
    }
    for (const { Datacenter, Key, Action } of result.Changes)
      terminal.print(oneLine(`${Action.padEnd(6)} ${Datacenter} ${Key}`));
    const verb = flags['dry-run'] ? 'would be changed' : 'changed';
    terminal.print(`${result.Count} ${Number(result.Count) === 1 ? 'key' : 'keys'} ${verb}`);
    return 0;
  },
});
