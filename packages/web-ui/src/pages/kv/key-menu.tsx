import { signal } from '@preact/signals';
import { call } from '../../api/request';
import type { CommandLine } from '../../parts/command-line';
import { copyText } from '../../parts/copy';
import { Menu } from '../../parts/menu';
import { go } from '../../shell/router';
import { ask } from '../../shell/question';
import type { Stored } from './draft';
import { download } from './download';
import { deleteKey, PROPOSED, renameKey, write, type Write } from './entry';
import { keyHref, lastName } from './kv-place';
import { ReasonField, TextField } from '../../parts/text-field';
import { bytesOf, formatOf, shownAs } from './value';
import { watchedBy, type Watchers } from './watchers';

interface KeyMenuProps {
  readonly name: string;
  readonly live: Stored;
  readonly watchers: Watchers | undefined;
  /** Why the token may not write. */
  readonly isOff: string | false;
  readonly needsApproval: boolean;
}

export function KeyMenu({ name, live, watchers, isOff, needsApproval }: KeyMenuProps) {
  const bytes = bytesOf(live.value);
  const off = { disabled: isOff !== false, title: isOff || undefined };
  return (
    <Menu icon="more" look="bare" label="More">
      <button type="button" onClick={() => void copyText(shownAs(bytes, formatOf(name, bytes)))}>
        Copy the value
      </button>
      <button type="button" onClick={() => download(lastName(name), bytes)}>
        Download the value
      </button>
      <button type="button" onClick={() => askCopy(name, live)}>
        Copy to another key…
      </button>
      <button type="button" {...off} onClick={() => askRename(name, live)}>
        Rename…
      </button>
      <button type="button" {...off} onClick={() => askFlags(name, live)}>
        Change flags…
      </button>
      <button
        type="button"
        {...off}
        onClick={() => (needsApproval ? askProposeDeletion(name, live) : askDelete(name, live, watchers))}
      >
        Delete…
      </button>
    </Menu>
  );
}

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

const writeOf = ({ value, flags, index }: Stored): Write => ({ value: bytesOf(value), flags, index });

function askCopy(name: string, live: Stored): void {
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
      await write(to.value, { ...writeOf(live), index: 0, message: message.value.trim() || `copy of ${name}` });
      go(keyHref(to.value));
      return `Copied to ${to.value}`;
    },
  });
}

function askRename(name: string, live: Stored): void {
  const [to, message] = [signal(name), signal('')];
  ask({
    title: `Rename ${lastName(name)}`,
    text: 'Programs that read the old name will no longer find the key.',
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
      await renameKey(name, to.value, writeOf(live), message.value.trim() || `renamed from ${name}`);
      go(keyHref(to.value));
      return `Renamed to ${to.value}`;
    },
  });
}

function askFlags(name: string, live: Stored): void {
  const flags = signal(live.flags);
  ask({
    title: `Flags of ${lastName(name)}`,
    text: 'A 64-bit number whose meaning is up to your programs.',
    children: <TextField label="Flags" text={flags} autofocus />,
    commands: () => [putCommand(name, { ...live, flags: flags.value }, live.index, 'flags changed')],
    verb: 'Save',
    async act() {
      if (!/^\d{1,20}$/.test(flags.value)) throw new Error('Flags are a whole number, from 0 to 18446744073709551615');
      await write(name, { ...writeOf(live), flags: flags.value, message: 'flags changed' });
      return `Flags are ${flags.value}`;
    },
  });
}

function askDelete(name: string, live: Stored, watchers: Watchers | undefined): void {
  const message = signal('');
  ask({
    title: `Delete ${lastName(name)}?`,
    text: 'You can restore it on this page while the history has it.',
    facts: [['Key', name], ...(watchers ? [['Watched by', watchedBy(watchers)] as const] : [])],
    children: <ReasonField text={message} />,
    commands: () => [deleteCommand(name, live.index, message.value.trim())],
    verb: 'Delete',
    async act() {
      await deleteKey(name, live.index, message.value.trim());
      return `Deleted ${name}`;
    },
  });
}

function askProposeDeletion(name: string, live: Stored): void {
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
