import { useAnswer } from '../../../live/answers';
import { History } from '../../../parts/history/history';
import { address } from '../../../shell/router';
import type { ConfigEntry } from './entry';
import { EntryComparison } from './entry-comparison';
import { EntryEditor } from './entry-editor';
import styles from './routing.module.css';

export interface EntryProps {
  readonly kind: string;
  readonly name: string;
  /** As it is stored now. */
  readonly entry: ConfigEntry | undefined;
  /** What a new one has beside the template of its kind. */
  readonly given?: object;
}

/** `?entry=<kind>&view=compare&revision=<of an old version>`, or `&change=<revision>`: an entry to edit, and its versions. */
export function EntryView(props: EntryProps) {
  const { kind, name } = props;
  const useHistory = (before?: number) =>
    useAnswer('GET /v1/config/{kind}/{name}', { kind, name, history: true, before }).value;
  const history = useHistory();
  const { query } = address.value;
  const revision = Number(query.get('revision')) || undefined;
  const versions = history.data?.Versions;
  const latest = versions?.[0];
  const change = versions?.find((version) => String(version.Revision) === query.get('change')) ?? latest;
  const isComparing = change !== undefined && query.get('view') === 'compare';
  return (
    <div class={latest && styles.versions}>
      <div>
        {isComparing && <EntryComparison {...props} change={change} isLatest={change === latest} revision={revision} />}
        {/* What was typed stays. */}
        <EntryEditor {...props} isHidden={isComparing} />
      </div>
      {latest && (
        <History useOlder={useHistory} answer={history} chosen={isComparing ? (revision ?? change.Revision) : 0} />
      )}
    </div>
  );
}
