import { signal } from '@preact/signals';
import { conflict, problemOf } from '../../api/problem';
import { addressOf, call, send } from '../../api/request';
import { missing } from '../../live/permissions';
import { Menu } from '../../parts/menu';
import { counted } from '../../parts/number';
import { withQuery } from '../../shell/router';
import { ask } from '../../shell/question';
import { say } from '../../shell/toast';
import { download } from './download';
import { readEntries, type Entry } from './entry';
import { exportOf } from './transfer';
import { ReasonField } from '../../parts/text-field';

export function FolderMenu({ name, isEmpty }: { readonly name: string; readonly isEmpty: boolean }) {
  const isOff = missing('key', 'write', name);
  return (
    <Menu icon="more" look="bare" label="More">
      <a href={withQuery({ do: 'restore' })}>Restore to a point in time…</a>
      <a href={withQuery({ do: 'import' })}>Import…</a>
      <a href={withQuery({ do: 'rules' })}>Rules…</a>
      <button type="button" disabled={isEmpty} onClick={() => void exportFolder(name)}>
        Export
      </button>
      {name !== '' && (
        <button
          type="button"
          disabled={isEmpty || isOff !== false}
          title={isOff || undefined}
          onClick={() => void askDeleteFolder(name)}
        >
          Delete…
        </button>
      )}
    </Menu>
  );
}

/** The file is the same as that of `tribune kv export`. */
async function exportFolder(name: string): Promise<void> {
  try {
    const { data, isFiltered } = await send(addressOf('GET /v1/kv/{key}', { key: name, recurse: true, stored: true }));
    const entries = data as readonly Entry[];
    const keys = counted(entries.length, 'key');
    const act = async (): Promise<string> => {
      download(`${name.replaceAll('/', '-') || 'keys-'}export.json`, exportOf(entries));
      return `Exported ${keys}`;
    };
    const text = 'Your token may not read all keys with this prefix, so the file will be incomplete.';
    if (isFiltered) ask({ title: `Export only ${keys}?`, text, verb: 'Export', act });
    else say(await act());
  } catch (error) {
    say(`Not exported: ${problemOf(error).message}`);
  }
}

/** Deletes nothing if a key was written or added since the user saw these. */
async function deleteFolder(name: string, entries: readonly Entry[], message: string): Promise<void> {
  const seen = entries.reduce((newest, { ModifyIndex }) => Math.max(newest, ModifyIndex), 0);
  try {
    if (await call('DELETE /v1/kv/{key}', { key: name, recurse: true, 'unchanged-since': seen, message })) return;
  } catch (error) {
    if (problemOf(error).code !== 'needs-approval') throw error;
    throw new Error(`${name} has keys that need approval. Propose to delete each of them on its own page`, {
      cause: error,
    });
  }
  throw conflict(`${name} was changed by somebody else. Review it and try again`);
}

async function askDeleteFolder(name: string): Promise<void> {
  try {
    const entries = await readEntries(name);
    const keys = counted(entries.length, 'key');
    const locked = entries.filter(({ Session }) => Session !== undefined).length;
    const message = signal('');
    ask({
      title: `Delete ${name}?`,
      text: 'This deletes all keys with this prefix. You can undo it under Latest changes while the history has it.',
      facts: [['Deleted', keys], ...(locked > 0 ? [['Locked by a session', counted(locked, 'key')] as const] : [])],
      children: <ReasonField text={message} />,
      commands: () => [{ name: 'kv delete', flags: { recurse: true, message: message.value.trim() }, args: [name] }],
      verb: 'Delete',
      async act() {
        await deleteFolder(name, entries, message.value.trim());
        return `Deleted ${name}`;
      },
    });
  } catch (error) {
    say(problemOf(error).message);
  }
}
