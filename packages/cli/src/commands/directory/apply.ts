import { CommandError, withContext } from '../../errors/command-error';
import { optionalText } from '../../flags/flag';
import { messageFlag } from '../../flags/message-flag';
import { readArgument } from '../../terminal/read-argument';
import type { Terminal } from '../../terminal/terminal';
import { command } from '../command';
import { Output, planMembers } from './output';
import { counted, planText } from './plan-text';
import { directoryOf, planAtServers, planningFlags, requested } from './planning';

export const apply = command({
  usage: 'apply [options] DIRECTORY',
  about: `  Shows the plan of a directory, as "tribune plan" does, and writes all its
  changes at one revision, or none. With -plan, it refuses if the directory or
  its objects in the cluster have changed since that plan was made.

      $ tribune apply -plan=@plan.id -message='open the API' cluster/

  To revert the last apply of the directory:

      $ tribune apply -undo=last cluster/

  The exit code is 3 if the directory is not valid or conflicts with another one,
  and 1 after any other error.`,
  api: 'server',
  flags: {
    ...planningFlags,
    ...messageFlag,
    plan: optionalText('The ID of the plan that was reviewed, or @FILE for a file of "tribune plan -out".', 'id'),
  },
  run: ({ flags, args, terminal, client }) =>
    Output.of(flags.format, terminal, async (output) => {
      const root = directoryOf(args);
      const reviewed = flags.plan === undefined ? undefined : await planId(flags.plan, terminal);
      const { plan, parameters, body } = await planAtServers(root, flags, client());
      // A closed pipe must not end the command between the plan and the write.
      terminal.outliveReaders();
      output.report(planMembers(plan), () => planText(plan, terminal));
      const { Revision, Changed } = await requested('Error applying', () =>
        client().ask('PUT /v1/apply/{name}', { ...parameters, plan: reviewed ?? plan.ID }, { body }),
      );
      const undo = plan.Changes.some(({ IsFinal }) => IsFinal)
        ? 'It cannot be undone.'
        : `To revert: tribune apply -undo=${Revision} ${root}`;
      const text = () => `Applied ${counted(Changed, 'change')} at revision ${Revision}. ${undo}`;
      output.report({ Revision, Changed }, Changed > 0 ? text : undefined);
      return 0;
    }),
});

/** An unset variable in a script must not turn the check off. */
async function planId(given: string, { stdin }: Terminal): Promise<string> {
  const id = given && (await withContext('Error reading -plan', () => readArgument(given, stdin))).toString().trim();
  if (id === '') throw new CommandError('-plan is empty');
  return id;
}
