import { token } from '../../api/token';
import { Command } from '../../parts/command';
import { Empty } from '../../parts/state-view';
import { settings } from '../../settings';

/** What the page is for, and a command that fills it. */
export const EmptyFolder = ({ name, isKey }: { readonly name: string; readonly isKey: boolean }) => (
  <Empty title={name === '' ? 'No keys yet' : `There are no ${isKey ? 'other ' : ''}keys with this prefix`}>
    <p>
      {settings.acls && !token.value
        ? 'Without a token, you see only what the anonymous token may read.'
        : 'Programs keep settings, locks and leaders here. Earlier versions are kept in the history. To write the first key:'}
    </p>
    <Command text={`tribune kv put ${name}color blue`} />
  </Empty>
);
