import { useAnswer } from '../../live/answers';
import { keyHref } from './kv-place';
import styles from './kv.module.css';

/** A key that ends with a slash usually only marks its folder. If it has a value, this leads to it. */
export function OwnValue({ folder }: { readonly folder: string }) {
  const { data } = useAnswer('GET /v1/kv/{key}', { key: folder, stored: true }).value;
  if (!data?.[0]?.Value) return null;
  return (
    <p class={styles.hint}>
      <span>
        This prefix is also a key with a value: <a href={keyHref(folder)}>{folder}</a>
      </span>
    </p>
  );
}
