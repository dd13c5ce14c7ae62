import { useState } from 'preact/hooks';
import { useAnswer } from '../../live/answers';
import { Button } from '../../parts/button';
import { counted } from '../../parts/number';
import { usePaused } from '../../parts/use-paused';
import { keyHref } from './kv-place';
import styles from './tree.module.css';

const PAGE = 100;

/** Keys that contain a text in their name or value, with the line that has it. */
export function Found({ text }: { readonly text: string }) {
  const asked = usePaused(text);
  return <Hits key={asked} text={asked} before={0} />;
}

interface HitsProps {
  readonly text: string;
  readonly cursor?: string;
  /** The number of hits on the pages before this one. */
  readonly before: number;
}

/** One page of the search, and the next ones on request. A page can be empty although the search is not finished. */
function Hits({ text, cursor, before }: HitsProps) {
  const [hasMore, setMore] = useState(false);
  const { data, problem } = useAnswer('GET /v1/search', {
    q: text,
    in: 'keys,values',
    'exact-first': true,
    limit: PAGE,
    cursor,
  }).value;
  if (!data) return problem ? <p class={styles.more}>{problem.message}</p> : null;
  const { Results, Cursor, ResultsFilteredByACLs } = data;
  const total = before + Results.length;
  const all = total === 0 ? 'No key or value matches' : counted(total, 'key matches', 'keys match');
  return (
    <>
      <ul>
        {Results.map(({ Key = '', Matches }) => (
          <Hit key={Key} name={Key} line={Matches.find(({ Field }) => Field === 'Value')?.Line} />
        ))}
      </ul>
      {Cursor === '' && (
        <p class={styles.more}>
          {all}
          {ResultsFilteredByACLs && ', of those that your token may read'}.
        </p>
      )}
      {Cursor !== '' && hasMore && <Hits text={text} cursor={Cursor} before={total} />}
      {Cursor !== '' && !hasMore && (
        <p class={styles.more}>
          {counted(total, 'key')} so far.{' '}
          <Button look="quiet" onClick={() => setMore(true)}>
            Find more
          </Button>
        </p>
      )}
    </>
  );
}

const Hit = ({ name, line }: { readonly name: string; readonly line: string | undefined }) => (
  <li>
    <a class={styles.found} href={keyHref(name)} title={name}>
      <span class="cut">{name}</span>
      {line !== undefined && <code class="cut">{line.trim()}</code>}
    </a>
  </li>
);
