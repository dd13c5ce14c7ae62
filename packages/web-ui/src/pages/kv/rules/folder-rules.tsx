import { useAnswer } from '../../../live/answers';
import { missing } from '../../../live/permissions';
import { Button } from '../../../parts/button';
import { Icon } from '../../../parts/icon';
import { Cell, List } from '../../../parts/list';
import { Section } from '../../../parts/section';
import { Answered } from '../../../parts/state-view';
import { address, withQuery } from '../../../shell/router';
import { KEY_RULES, type ConfigEntry } from '../../service/routing/entry';
import { askForEntry, NamedEntry } from '../../service/routing/named-entry';
import styles from './rules.module.css';

type Rule = ConfigEntry & { readonly Keys: string; readonly Schema?: unknown; readonly NeedsApproval?: boolean };

const { kind } = KEY_RULES;

/** `?do=rules`: the rules for keys of a folder. `&name=<name>` edits one. */
export function FolderRules({ folder }: { readonly folder: string }) {
  const name = address.value.query.get('name');
  return (
    <div class={styles.rules}>
      {name ? <NamedEntry key={name} kind={kind} name={name} given={{ Keys: folder }} /> : <Rules folder={folder} />}
    </div>
  );
}

/** Those for a folder above it, and those for something in it. */
const concerns = ({ Keys }: Rule, folder: string): boolean =>
  Keys.startsWith(folder) || (Keys.endsWith('/') && folder.startsWith(Keys));

const demandsOf = ({ Schema, NeedsApproval }: Rule): string =>
  [Schema !== undefined && 'schema', NeedsApproval && 'second token'].filter(Boolean).join(', ');

const SORT_VALUES = { Rule: ({ Name }: Rule) => Name, Keys: ({ Keys }: Rule) => Keys, Requires: demandsOf };

function Rules({ folder }: { readonly folder: string }) {
  const answer = useAnswer('GET /v1/config/{kind}', { kind }).value;
  const rules = ((answer.data ?? []) as readonly Rule[]).filter((rule) => concerns(rule, folder));
  const newRule = (
    <Button icon="plus" writes isOff={missing('operator', 'write')} onClick={askForRule}>
      New rule
    </Button>
  );
  return (
    <Section title="Rules" aside={newRule}>
      <Answered answer={answer}>{() => (rules.length === 0 ? <NoRules /> : <RuleList rules={rules} />)}</Answered>
    </Section>
  );
}

const NoRules = () => (
  <p class="quiet">
    {missing('operator', 'read')
      ? 'Your token cannot list rules: it needs operator:read.'
      : 'No rule applies to these keys. A rule can require schema validation and approval.'}
  </p>
);

const RuleList = ({ rules }: { readonly rules: readonly Rule[] }) => (
  <List
    label="Rules"
    columns="minmax(96px, 1fr) minmax(96px, 1.5fr) minmax(96px, 1.5fr)"
    headings={['Rule', 'Keys', 'Requires']}
    items={rules}
    keyOf={({ Name }) => Name}
    sortValues={SORT_VALUES}
  >
    {(rule) => (
      <>
        <Cell at="lead" to={withQuery({ entry: kind, name: rule.Name })}>
          <Icon name="file" />
          <b class="cut">{rule.Name}</b>
        </Cell>
        <Cell at="detail">
          <code class="cut">{rule.Keys}</code>
        </Cell>
        <Cell at="value">
          <span class="cut quiet">{demandsOf(rule)}</span>
        </Cell>
      </>
    )}
  </List>
);

const askForRule = (): void =>
  askForEntry(kind, { title: 'New rule for keys', text: 'You enter its requirements next.', example: 'shop' });
