import { useState } from 'preact/hooks';
import { useAnswer } from '../../live/answers';
import { services } from '../../live/tables';
import { Field } from '../../parts/field';
import { Icon } from '../../parts/icon';
import { Section } from '../../parts/section';
import { decidingRule, nameOf, type Rule } from '../service/intentions/rule';
import styles from './question.module.css';

/** May one service call another, and which rule decides? */
export function MayItCall({ rules }: { readonly rules: readonly Rule[] }) {
  const [source, setSource] = useState('');
  const [destination, setDestination] = useState('');
  const names = services.all().map(({ Name }) => Name);
  const isComplete = source.trim() !== '' && destination.trim() !== '';
  const { data, problem } = useAnswer(
    'GET /v1/connect/intentions/check',
    isComplete ? { source: source.trim(), destination: destination.trim() } : undefined,
  ).value;
  return (
    <Section title="May one service call another?">
      <div class={styles.question}>
        <Field label="From" value={source} onInput={setSource} suggestions={names} />
        <Field label="To" value={destination} onInput={setDestination} suggestions={names} />
        <p role="status">
          {data && (
            <>
              <Icon name={data.Allowed ? 'check' : 'blocked'} /> <b>{data.Allowed ? 'Allowed' : 'Denied'}</b> by{' '}
              {reason(decidingRule(rules, source.trim(), destination.trim()))}
            </>
          )}
          {problem?.message}
        </p>
      </div>
    </Section>
  );
}

const reason = (rule: Rule | undefined): string =>
  rule ? `the intention ${nameOf(rule.SourceName)} → ${nameOf(rule.DestinationName)}` : 'default';
