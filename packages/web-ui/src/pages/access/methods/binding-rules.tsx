import { useAnswer } from '../../../live/answers';
import { missing } from '../../../live/permissions';
import { Button } from '../../../parts/button';
import { Section } from '../../../parts/section';
import { Answered } from '../../../parts/state-view';
import styles from './binding-rules.module.css';
import { askRemoval, askRule, type BindingRule } from './binding-rule-questions';

export const useRules = (method: string) => useAnswer('GET /v1/acl/binding-rules', { authmethod: method }).value;

/** What those get who sign in with a method. */
export function BindingRules({ method }: { readonly method: string }) {
  const answer = useRules(method);
  const off = missing('acl', 'write');
  return (
    <div class={styles.rules}>
      <Section
        title="Binding rules"
        aside={
          <Button icon="plus" isOff={off} onClick={() => askRule(method)}>
            New rule
          </Button>
        }
      >
        <p class="quiet">A login gets the permissions of all matching rules. If none matches, the login is denied.</p>
        <Answered answer={answer}>
          {(rules) => (
            <ul>
              {rules.map((rule) => (
                <Rule key={rule.ID} rule={rule} off={off} />
              ))}
              {rules.length === 0 && <li>There is no rule yet, so nobody can sign in with this method.</li>}
            </ul>
          )}
        </Answered>
      </Section>
    </div>
  );
}

const Rule = ({ rule, off }: { readonly rule: BindingRule; readonly off: string | false }) => (
  <li>
    <span>
      {rule.Selector === '' ? 'Everybody' : <code>{rule.Selector}</code>} gets the {rule.BindType}{' '}
      <b>{[rule.BindName, rule.BindVars?.name].filter(Boolean).join(' ')}</b>
      {rule.Description && <small>{rule.Description}</small>}
    </span>
    <Button look="bare" icon="edit" label="Edit rule" isOff={off} onClick={() => askRule(rule.AuthMethod, rule)} />
    <Button look="bare" icon="trash" label="Delete rule" isOff={off} onClick={() => askRemoval(rule)} />
  </li>
);
