import { signal } from '@preact/signals';
import { conflict, problemOf } from '../../api/problem';
import { call } from '../../api/request';
import { tenantMembers } from '../../api/tenancy';
import { missing } from '../../live/permissions';
import { Menu } from '../../parts/menu';
import { counted } from '../../parts/number';
import { withQuery } from '../../shell/router';
import { ask } from '../../shell/question';
import { say } from '../../shell/toast';
import { download } from './download';
import type { Entry } from './entry';
import { exportOf } from './transfer';
import { ReasonField } from '../../parts/text-field';

/** Of a transaction. */
const OPERATIONS_MAX = 128;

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
    const entries = await call('GET /v1/kv/{key}', { key: name, recurse: true });
    download(`${name.replaceAll('/', '-') || 'keys-'}export.json`, exportOf(entries));
    say(`Exported ${counted(entries.length, 'key')}`);
  } catch (error) {
    say(`Not exported: ${problemOf(error).message}`);
  }
}

/** Only the keys that the user has seen, each as it was then. More than fit into a transaction go with whatever is there. */
async function deleteFolder(name: string, entries: readonly Entry[], message: string): Promise<void> {
  if (entries.length > OPERATIONS_MAX)
    return void (await call('DELETE /v1/kv/{key}', { key: name, recurse: true, message }));
  const operations = entries.map(({ Key, ModifyIndex }) => ({
    KV: { Verb: 'delete-cas', Key, Index: ModifyIndex, ...tenantMembers() },
  }));
  await call('PUT /v1/txn', { message }, operations).catch((error: unknown) => {
    throw problemOf(error).kind === 'conflict'
      ? conflict(`${name} was changed by somebody else. Review it and try again`)
      : error;
  });
}

async function askDeleteFolder(name: string): Promise<void> {
  try {
    const entries = await call('GET /v1/kv/{key}', { key: name, recurse: true });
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
        return `Deleted ${keys}`;
      },
    });
  } catch (error) {
    say(problemOf(error).message);
  }
}
