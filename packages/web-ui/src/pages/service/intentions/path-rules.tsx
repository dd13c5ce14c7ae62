import type { Signal } from '@preact/signals';
import { Button } from '../../../parts/button';
import { Field } from '../../../parts/field';
import { Select } from '../../../parts/select';
import styles from './intentions.module.css';
import {
  conditionsText,
  NEW_PATH_RULE,
  pathProblem,
  permissionsOf,
  permissionText,
  type Match,
  type PathRule,
} from './permission';
import type { Rule } from './rule';

const ACTIONS = [
  ['allow', 'Allow'],
  ['deny', 'Deny'],
] as const;

const MATCH_TITLES = [
  ['PathPrefix', 'Path prefix'],
  ['PathExact', 'Exact path'],
  ['PathRegex', 'Path regex'],
] as const;

const ORDER = 'The first rule that matches a request decides. If none does, the default policy decides.';

/** The permissions of an intention, to read. */
export const PathList = ({ rule }: { readonly rule: Rule }) => (
  <div class={styles.paths}>
    <ol>
      {permissionsOf(rule).map((one, at) => (
        <li key={at}>
          <code>{permissionText(one)}</code>
        </li>
      ))}
    </ol>
    <p class="quiet">{ORDER}</p>
  </div>
);

/** The same, to edit. */
export function PathFields({ rules }: { readonly rules: Signal<readonly PathRule[]> }) {
  const all = rules.value;
  return (
    <>
      <p>{ORDER} The called service needs the protocol http, http2 or grpc.</p>
      {all.map((rule, at) => (
        <fieldset key={at} class={styles.pathRule} aria-label={`Rule ${at + 1}`}>
          <RuleFields rule={rule} change={(part) => (rules.value = rules.value.with(at, { ...rule, ...part }))} />
          <div class={styles.pathActions}>
            {at > 0 && (
              <Button look="quiet" onClick={() => (rules.value = all.toSpliced(at - 1, 2, rule, all[at - 1]!))}>
                Move up
              </Button>
            )}
            {all.length > 1 && (
              <Button look="quiet" onClick={() => (rules.value = all.toSpliced(at, 1))}>
                Remove
              </Button>
            )}
          </div>
        </fieldset>
      ))}
      <div>
        <Button icon="plus" onClick={() => (rules.value = [...all, NEW_PATH_RULE])}>
          Add a rule
        </Button>
      </div>
    </>
  );
}

interface RuleFieldsProps {
  readonly rule: PathRule;
  readonly change: (part: Partial<PathRule>) => void;
}

function RuleFields({ rule, change }: RuleFieldsProps) {
  const { action, match, path, methods, stored } = rule;
  const conditions = stored && conditionsText(stored);
  return (
    <>
      <Select label="Decision" value={action} options={ACTIONS} onChange={(one) => change({ action: one })} />
      <Select label="Match" value={match} options={MATCH_TITLES} onChange={(one) => change({ match: one as Match })} />
      <Field label="Methods" value={methods} placeholder="All" onInput={(text) => change({ methods: text })} />
      <Field
        label="Path"
        value={path}
        placeholder="/admin"
        problem={pathProblem(rule)}
        isRequired={methods.trim() === '' && !stored?.HTTP?.Header}
        onInput={(text) => change({ path: text })}
      />
      {conditions && <p>It also depends on {conditions}. Use “Edit as entry” to change that.</p>}
    </>
  );
}
