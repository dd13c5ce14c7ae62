import { signal } from '@preact/signals';
import { call } from '../../api/request';
import { onScopeEnd } from '../../api/scope';
import { Button } from '../../parts/button';
import { count } from '../../parts/number';
import { ReasonField, TextField } from '../../parts/text-field';
import { ask, type Explanation } from '../../shell/question';
import type { UsedNamespace } from './namespace';
import styles from './namespaces.module.css';
import { indexOfSeen } from './seen-index';

/** The namespace that was last deleted in this tab. */
const lastDeleted = signal<string | undefined>(undefined);
onScopeEnd(() => (lastDeleted.value = undefined));

export function askToDelete(seen: UsedNamespace): void {
  const { Name: name, Usage } = seen;
  const reason = signal('');
  ask({
    title: `Delete the namespace ${name}?`,
    text: 'Everything in it is deleted, including its tokens. This can be undone while the history has the deletion.',
    facts: Usage && [
      ['Keys', count(Usage.Keys)],
      ['Service instances', count(Usage.Instances)],
      ['Sessions', count(Usage.Sessions)],
    ],
    children: <ReasonField text={reason} />,
    commands: () => [{ name: 'namespace delete', flags: { message: reason.value }, args: [name] }],
    verb: 'Delete',
    act: async () => {
      await call('DELETE /v1/namespace/{name}', {
        name,
        cas: await indexOfSeen(seen),
        message: reason.value || undefined,
      });
      lastDeleted.value = name;
    },
  });
}

/** Offers to undo the last deletion, once it is complete. */
export function LastDeletion({ namespaces }: { readonly namespaces: readonly UsedNamespace[] }) {
  const deleted = lastDeleted.value;
  if (deleted === undefined || namespaces.some(({ Name }) => Name === deleted)) return null;
  return (
    <p class={styles.deletion} role="status">
      <span>
        The namespace <b>{deleted}</b> was deleted.
      </span>
      <Button icon="restore" writes onClick={() => askToRestore(deleted)}>
        Undo
      </Button>
    </p>
  );
}

/** Without a name, the user types one. */
export function askToRestore(given?: string): void {
  const name = signal(given ?? '');
  ask({
    title: given === undefined ? 'Restore a deleted namespace' : `Restore the namespace ${given}?`,
    text: 'Its contents are restored from the history, as they were before the deletion.',
    children: given === undefined && <TextField label="Name" text={name} autofocus />,
    commands: () => [{ name: 'namespace restore', args: [name.value.trim()] }],
    verb: 'Restore',
    act: () => restore(name.value.trim()),
  });
}

async function restore(name: string): Promise<Explanation> {
  if (name === '') throw new Error('Enter the name of the namespace.');
  const { Restored, NotRestored } = await call('PUT /v1/namespace-restore/{name}', { name });
  return {
    title: `The namespace ${name} was restored`,
    text: (NotRestored ?? []).join(' '),
    facts: [
      ['Keys', count(Restored.Keys)],
      ['Service instances', count(Restored.Instances)],
      ['Configuration entries', count(Restored.ConfigEntries)],
      ['ACL objects', count(Restored.ACLObjects)],
    ],
  };
}
