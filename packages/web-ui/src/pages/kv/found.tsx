import { useEffect, useState } from 'preact/hooks';
import { useAnswer } from '../../live/answers';
import { keyHref } from './kv-place';
import styles from './tree.module.css';

const PAUSE_MS = 150;
const SHOWN = 100;

/** Keys that contain a text in their name or value, with the line that has it. */
export function Found({ text }: { readonly text: string }) {
  const [asked, setAsked] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setAsked(text), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [text]);
  const { data } = useAnswer('GET /v1/search', { q: asked, in: 'keys,values', limit: SHOWN }).value;
  if (!data) return null;
  if (data.Results.length === 0) return <p class={styles.more}>No key or value matches.</p>;
  return (
    <ul>
      {data.Results.map(({ Key = '', Matches }) => {
        const inValue = Matches.find(({ Field }) => Field === 'Value');
        return (
          <li key={Key}>
            <a class={styles.found} href={keyHref(Key)} title={Key}>
              <span class="cut">{Key}</span>
              {inValue && <code class="cut">{inValue.Line.trim()}</code>}
            </a>
          </li>
        );
      })}
    </ul>
  );
}
