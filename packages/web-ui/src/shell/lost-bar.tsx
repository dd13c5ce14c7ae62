import { ageMs, connection, currentAt, reconnect, refusal } from '../live/connection';
import { Health } from '../parts/health';
import { clockText, spanText } from '../parts/time';
import { signInHref } from './router';
import styles from './lost-bar.module.css';

/** Old data stays readable, with its time; what writes is off. */
export function LostBar() {
  const refused = refusal.value;
  const isExpired = refused?.kind === 'token';
  if (refused)
    return (
      <p class={styles.bar} role="alert">
        <Health state="warning" isSilent />
        <span>
          {isExpired
            ? 'Your token has expired or was deleted. Sign in again: what you have typed is kept.'
            : refused.message}
        </span>
        <a href={signInHref()}>{isExpired ? 'Sign in' : 'Use another token'}</a>
      </p>
    );
  if (connection.value !== 'lost') return null;
  return (
    <p class={styles.bar} role="alert">
      <Health state="warning" isSilent />
      <span>
        No connection for {spanText(ageMs.value)}. This is the state as of {clockText(currentAt.value)}. Trying again.
      </span>
      <button type="button" onClick={reconnect}>
        Try now
      </button>
    </p>
  );
}
