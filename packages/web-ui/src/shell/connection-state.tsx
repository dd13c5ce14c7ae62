import { ageMs, connection, isRefused, revision } from '../live/connection';
import { count } from '../parts/number';
import styles from './connection-state.module.css';

/** Whether the data is current. */
export function ConnectionState() {
  if (isRefused.value) return <p />;
  const isLive = connection.value === 'live';
  return (
    <p
      class={isLive ? styles.live : styles.late}
      title={`${isLive ? 'Everything on this page is current' : 'This page may be out of date'}${revision.value > 0 ? `: revision ${count(revision.value)}` : ''}`}
    >
      <i />
      <span>{isLive ? 'Live' : `${Math.round(ageMs.value / 1000)} s old`}</span>
    </p>
  );
}
