import { writeFile } from 'node:fs/promises';
import { CommandError, withContext } from '../../errors/command-error';
import { optionalText, toggle } from '../../flags/flag';
import { command } from '../command';
import { Output, planMembers } from './output';
import { counted, ignoredParagraphs, planText } from './plan-text';
import { directoryOf, planAtServers, planningFlags, planOffline } from './planning';

const HAS_CHANGES = 2;

export const plan = command({
  usage: 'plan [options] DIRECTORY',
  about: `  Validates the keys, configuration entries, intentions, ACL policies and roles,
  and prepared queries of a directory together, and shows what "tribune apply"
  would change, and which calls in the mesh it would newly allow or deny. It
  writes nothing, and needs only read permissions.

      $ tribune plan -out=plan.id cluster/

  To validate the directory without a cluster:

      $ tribune plan -offline cluster/

  The exit code is 0 without changes, 2 with changes, 3 if the directory is not
  valid or conflicts with another one, and 1 after any other error.`,
  api: 'server',
  flags: {
    ...planningFlags,
    offline: toggle(
      'Only validate the directory, as if the cluster held nothing else. The exit code is 0 if it is valid.',
    ),
    base: optionalText(
      'Compare with this directory in place of a cluster, such as a checkout of the main branch.',
      'directory',
    ),
    out: optionalText('Write the ID of the plan to this file, for "tribune apply -plan=@FILE".', 'file'),
  },
  run: ({ flags, args, terminal, client }) =>
    Output.of(flags.format, terminal, async (output) => {
      const [root, { base, out, prune }] = [directoryOf(args), flags];
      const isOffline = flags.offline || base !== undefined;
      if (isOffline && (out !== undefined || flags.undo !== undefined))
        throw new CommandError('-out and -undo need a cluster');
      const made = isOffline ? await planOffline(root, base, prune) : (await planAtServers(root, flags, client())).plan;
      if (isOffline && base === undefined) {
        output.report({ Problems: [], Objects: made.Changes.length, Ignored: made.Ignored }, () =>
          [...ignoredParagraphs(made), `The directory is valid: ${counted(made.Changes.length, 'object')}.`].join(
            '\n\n',
          ),
        );
        return 0;
      }
      if (out !== undefined)
        await withContext('Error writing the ID of the plan', () => writeFile(out, `${made.ID}\n`));
      output.report(planMembers(made), () => planText(made, terminal));
      if (made.Changes.length === 0) return 0;
      if (!isOffline) output.report({}, () => `To apply exactly this plan, add -plan=${made.ID}`);
      return HAS_CHANGES;
    }),
});
