import { signal } from '@preact/signals';
import { problemOf } from '../../api/problem';
import { counted } from '../../parts/number';
import { ask } from '../../shell/question';
import { say } from '../../shell/toast';
import { keysText, type FolderChange } from './folder-change';
import { carryOut, restoreFolder, type Restored } from './restored';
import { ReasonField } from '../../parts/text-field';

/** Takes back one change below a folder. What came later stays. */
export async function askUndoFolder(change: FolderChange): Promise<void> {
  const { revision, events, prefix } = change;
  const preview = await restoreFolder(prefix, { undo: String(revision), 'dry-run': true }).catch(problemOf);
  if (!('Changes' in preview)) return say(preview.message);
  if (preview.Changes.length === 0) return say(whyNothing(preview));
  const message = signal('');
  ask({
    title: events.length === 1 ? 'Undo this change?' : `Undo the change of ${keysText(change)}?`,
    text: 'Later changes stay.',
    facts: factsOf(preview),
    children: <ReasonField text={message} />,
    commands: () => [
      {
        name: 'kv restore',
        flags: { undo: true, recurse: true, message: message.value.trim() },
        args: [prefix, String(revision)],
      },
    ],
    verb: 'Undo',
    act: () =>
      carryOut(
        prefix,
        { undo: String(revision), cas: preview.Revision, message: message.value.trim() },
        ({ Changes }) => `Undone: ${counted(Changes.length, 'key')}`,
      ),
  });
}

const whyNothing = ({ Kept }: Restored): string =>
  Kept.length > 0 ? 'Cannot be undone: the keys are locked or were written again' : 'There is nothing to undo any more';

const WORDS = { create: 'Restored', update: 'Reverted', delete: 'Deleted' } as const;

function factsOf({ Changes, Kept }: Restored): readonly (readonly [string, string])[] {
  const actions = (['create', 'update', 'delete'] as const).map((action) => {
    const keys = Changes.filter(({ Action }) => Action === action);
    return [WORDS[action], keys.length === 1 ? keys[0]!.Key : counted(keys.length, 'key'), keys.length] as const;
  });
  return [
    ...actions.filter(([, , number]) => number > 0).map(([word, keys]) => [word, keys] as const),
    ...(Kept.length > 0 ? [['Unchanged', counted(Kept.length, 'key')] as const] : []),
  ];
}
