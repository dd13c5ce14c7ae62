import { signal } from '@preact/signals';
import { addressOf, respond } from '../../api/request';
import { ReasonField, TextField } from '../../parts/text-field';
import { ask } from '../../shell/question';
import { datacenter } from '../../shell/router';

/** Asks for a file and for the datacenter's name, then does what `tribune snapshot restore` does. */
export function askRestoreSnapshot(): void {
  const here = datacenter.peek();
  const [typed, reason] = [signal(''), signal('')];
  let file: File | undefined;
  ask({
    title: `Restore a snapshot in ${here}?`,
    text: 'The file replaces all keys, services and configuration entries of the datacenter, so their later changes are lost. Sessions, locks and tokens stay as they are, unless another cluster has saved the file. A damaged file changes nothing.',
    children: (
      <>
        <input
          type="file"
          aria-label="Snapshot file"
          onChange={({ currentTarget }) => (file = currentTarget.files?.[0])}
        />
        <TextField label={`Type ${here} to confirm`} text={typed} />
        <ReasonField text={reason} />
      </>
    ),
    commands: () => [
      { name: 'snapshot restore', flags: { message: reason.value.trim() }, args: [file?.name ?? 'backup.snap'] },
    ],
    verb: 'Restore',
    async act() {
      if (!file) throw new Error('Choose a snapshot file.');
      if (typed.value.trim() !== here) throw new Error(`Type ${here} to confirm.`);
      await respond(addressOf('PUT /v1/snapshot', { message: reason.value.trim() }), { body: file });
      return 'Snapshot restored';
    },
  });
}
