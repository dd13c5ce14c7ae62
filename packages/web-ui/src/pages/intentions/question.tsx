import { useState } from 'preact/hooks';
import { services } from '../../live/tables';
import { Field } from '../../parts/field';
import { Icon } from '../../parts/icon';
import { Section } from '../../parts/section';
import { sidesText, writtenName } from '../service/intentions/names';
import { PathList } from '../service/intentions/path-rules';
import { accessOf, ruleFor } from '../service/intentions/rule';
import { ACCESS_ICONS } from '../service/intentions/rule-list';
import { useCheck, useMatching } from '../service/intentions/use-rules';
import styles from './question.module.css';

/** May one service call another, and which rule decides? */
export function MayItCall() {
  const [from, setFrom] = useState('');
  const [to, setTo] = useState('');
  const names = services.all().map(({ Name }) => Name);
  const [source, destination] = [writtenName(from), writtenName(to)];
  return (
    <Section title="May one service call another?">
      <div class={styles.question}>
        <Field label="From" value={from} onInput={setFrom} suggestions={names} />
        <Field label="To" value={to} onInput={setTo} suggestions={names} />
        <div role="status" class={styles.verdict}>
          {source !== '' && destination !== '' && <Verdict source={source} destination={destination} />}
        </div>
      </div>
    </Section>
  );
}

const VERDICTS = { allow: 'Allowed', deny: 'Denied', some: 'Depends on the request' } as const;

function Verdict({ source, destination }: { readonly source: string; readonly destination: string }) {
  const check = useCheck(source, destination);
  const rules = useMatching(destination, 'destination');
  if (!check.data || !(rules.data ?? rules.problem)) return <p>{check.problem?.message}</p>;
  if (!rules.data)
    return (
      <p>
        {check.data.Allowed ? 'Allowed' : 'Denied, at least for some requests'}. {rules.problem!.message}
      </p>
    );
  const rule = ruleFor(rules.data, source);
  const access = rule ? accessOf(rule) : check.data.Allowed ? 'allow' : 'deny';
  return (
    <>
      <p>
        <Icon name={ACCESS_ICONS[access]} /> <b>{VERDICTS[access]}</b>
        {access === 'some' && ','} by {rule ? `the intention ${sidesText(rule)}` : 'default'}
      </p>
      {rule && access === 'some' && <PathList rule={rule} />}
    </>
  );
}
