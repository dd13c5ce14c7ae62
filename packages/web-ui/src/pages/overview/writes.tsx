import { useWriteRate } from '../../live/write-rate';
import { short } from '../../parts/number';
import { Section } from '../../parts/section';
import { Spark } from '../../parts/spark';
import styles from './overview.module.css';

export function Writes() {
  const { seconds, current } = useWriteRate();
  return (
    <Section title="Writes per second">
      <p class={styles.rate}>
        <b>{short(current)}</b> now
        <span>last minute</span>
      </p>
      <Spark values={seconds} label="Writes per second in the last minute" />
    </Section>
  );
}
