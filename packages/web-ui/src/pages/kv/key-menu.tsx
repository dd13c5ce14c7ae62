import { copyText } from '../../parts/copy';
import { Menu } from '../../parts/menu';
import { download } from './download';
import type { Stored } from './draft';
import { askCopy, askDelete, askFlags, askProposeDeletion, askRename } from './key-questions';
import { lastName } from './kv-place';
import type { Surroundings } from './side-effects';
import { bytesOf, formatOf, shownAs } from './value';

interface KeyMenuProps {
  readonly name: string;
  readonly live: Stored;
  readonly around: Surroundings;
  /** Why the token may not write. */
  readonly isOff: string | false;
}

export function KeyMenu({ name, live, around, isOff }: KeyMenuProps) {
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
      <button type="button" {...off} onClick={() => askRename(name, live, around)}>
        Rename…
      </button>
      <button type="button" {...off} onClick={() => askFlags(name, live, around)}>
        Change flags…
      </button>
      <button
        type="button"
        {...off}
        onClick={() => (around.needsApproval ? askProposeDeletion(name, live) : askDelete(name, live, around))}
      >
        Delete…
      </button>
    </Menu>
  );
}
