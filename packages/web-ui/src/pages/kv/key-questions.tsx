import { signal } from '@preact/signals';
import { call } from '../../api/request';
import type { CommandLine } from '../../parts/command-line';
import { ReasonField, TextField } from '../../parts/text-field';
import { ask } from '../../shell/question';
import { go } from '../../shell/router';
import type { Stored } from './draft';
import { deleteKey, PROPOSED, write } from './entry';
import { requireName } from './key-name';
import { keyHref, lastName } from './kv-place';
import { sideEffects, type Surroundings } from './side-effects';
import { transact } from './transaction';

/** Others must be given as files: a shell takes no longer arguments. Characters of base 64. */
const ARGUMENT_MAX = 100_000;

/** Writes a value as it is. `cas`: only if the key still has this index; 0 if there is none. */
const putCommand = (key: string, { value, flags }: Stored, index: number, message: string): CommandLine => ({
  name: 'kv put',
  flags: {
    base64: true,
    cas: true,
    'modify-index': index || undefined,
    flags: flags === '0' ? undefined : flags,
    message,
  },
  args: [key, value.length > ARGUMENT_MAX ? '@value.base64' : value],
});

const deleteCommand = (key: string, index: number, message: string): CommandLine => ({
  name: 'kv delete',
  flags: { cas: true, 'modify-index': index, message },
  args: [key],
});

export function askCopy(name: string, live: Stored): void {
  const [to, message] = [signal(name), signal('')];
  ask({
    title: `Copy ${lastName(name)}`,
    children: (
      <>
        <TextField label="New key" text={to} autofocus />
        <ReasonField text={message} />
      </>
    ),
    commands: () => [putCommand(to.value, live, 0, message.value.trim() || `copy of ${name}`)],
    verb: 'Copy',
    async act() {
      const done = await write(to.value, { ...live, index: 0, message: message.value.trim() || `copy of ${name}` });
      go(keyHref(to.value));
      return done === 'proposed' ? PROPOSED : `Copied to ${to.value}`;
    },
  });
}

/** It is one transaction, so that the key is never there twice or not at all. */
export function askRename(name: string, live: Stored, around: Surroundings): void {
  const [to, message] = [signal(name), signal('')];
  ask({
    title: `Rename ${lastName(name)}`,
    text: 'Programs that read the old name will no longer find the key.',
    facts: sideEffects(around, 'delete'),
    children: (
      <>
        <TextField label="New name" text={to} autofocus />
        <ReasonField text={message} />
      </>
    ),
    commands: () => {
      const reason = message.value.trim() || `renamed from ${name}`;
      return [putCommand(to.value, live, 0, reason), deleteCommand(name, live.index, reason)];
    },
    verb: 'Rename',
    async act() {
      requireName(to.value);
      const operations = [
        { key: to.value, index: 0, after: live },
        { key: name, index: live.index },
      ];
      await transact(operations, message.value.trim() || `renamed from ${name}`);
      go(keyHref(to.value));
      return `Renamed to ${to.value}`;
    },
  });
}

export function askFlags(name: string, live: Stored, around: Surroundings): void {
  const flags = signal(live.flags);
  const message = 'flags changed';
  ask({
    title: `Flags of ${lastName(name)}`,
    text: 'A 64-bit number whose meaning is up to your programs.',
    facts: sideEffects(around, 'write'),
    children: <TextField label="Flags" text={flags} autofocus />,
    commands: () => [
      around.needsApproval
        ? { name: 'kv propose', flags: { flags: flags.value, message }, args: [name, '@value'] }
        : putCommand(name, { ...live, flags: flags.value }, live.index, message),
    ],
    verb: around.needsApproval ? 'Propose' : 'Save',
    async act() {
      if (!/^\d{1,20}$/.test(flags.value)) throw new Error('Flags are a whole number, from 0 to 18446744073709551615');
      const done = await write(name, { ...live, flags: flags.value, message });
      return done === 'proposed' ? PROPOSED : `Flags are ${flags.value}`;
    },
  });
}

export function askDelete(name: string, live: Stored, around: Surroundings): void {
  const message = signal('');
  ask({
    title: `Delete ${lastName(name)}?`,
    text: 'You can restore it on this page while the history has it.',
    facts: [['Key', name], ...sideEffects(around, 'delete')],
    children: <ReasonField text={message} />,
    commands: () => [deleteCommand(name, live.index, message.value.trim())],
    verb: 'Delete',
    async act() {
      await deleteKey(name, live.index, message.value.trim());
      return `Deleted ${name}`;
    },
  });
}

export function askProposeDeletion(name: string, live: Stored): void {
  const message = signal('');
  ask({
    title: `Propose to delete ${lastName(name)}?`,
    text: 'It stays until a second token approves.',
    facts: [['Key', name]],
    children: <ReasonField text={message} />,
    commands: () => [{ name: 'kv propose', flags: { delete: true, message: message.value.trim() }, args: [name] }],
    verb: 'Propose',
    async act() {
      const query = { key: name, delete: true, cas: live.index, message: message.value.trim() } as const;
      await call('PUT /v1/key-change/propose/{key}', query, new Uint8Array());
      return PROPOSED;
    },
  });
}
