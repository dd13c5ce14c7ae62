import { missing } from '../../../live/permissions';
import { Icon } from '../../../parts/icon';
import { Cell, List } from '../../../parts/list';
import { Menu } from '../../../parts/menu';
import { counted } from '../../../parts/number';
import { serviceHref } from '../../../shell/service-href';
import { askToDelete } from './changes';
import { askToEdit } from './edit-rule';
import styles from './intentions.module.css';
import { accessOf, decidingRule, isWildcard, nameOf, type Rule } from './rule';

const COLUMNS = 'minmax(112px, 1fr) minmax(112px, 1fr) 112px minmax(96px, 2fr) 32px';

interface RuleListProps {
  readonly label: string;
  readonly rules: readonly Rule[];
  /** The side whose names lead to their services. */
  readonly others: 'SourceName' | 'DestinationName';
}

const SORT_VALUES = {
  From: ({ SourceName }: Rule) => SourceName,
  To: ({ DestinationName }: Rule) => DestinationName,
  Action: accessOf,
};

/** In the order in which they decide, unless the user sorts them. */
export const RuleList = ({ label, rules, others }: RuleListProps) => (
  <List
    label={label}
    columns={COLUMNS}
    headings={['From', 'To', 'Action', 'Description', '']}
    items={rules}
    sortValues={SORT_VALUES}
    keyOf={({ SourceName, SourcePeer = '', DestinationName }) => `${SourcePeer}/${SourceName}>${DestinationName}`}
  >
    {(rule) => <Cells rule={rule} rules={rules} other={rule[others]} />}
  </List>
);

interface CellsProps {
  readonly rule: Rule;
  readonly rules: readonly Rule[];
  readonly other: string;
}

function Cells({ rule, rules, other }: CellsProps) {
  const { SourceName, SourcePeer, DestinationName, Description, Permissions } = rule;
  const access = accessOf(rule);
  const source = nameOf(SourceName) + (SourcePeer ? ` of ${SourcePeer}` : '');
  const note = Description || (access === 'some' ? counted((Permissions ?? []).length, 'permission') : '');
  return (
    <>
      <Cell at="lead" to={isWildcard(other) || SourcePeer ? undefined : serviceHref(other)}>
        <b class="cut" title={source}>
          {source}
        </b>
      </Cell>
      <Cell at="detail">
        <span class="cut" title={DestinationName}>
          {nameOf(DestinationName)}
        </span>
      </Cell>
      <Cell at="trend">
        <span class={styles.action}>
          <Icon name={access === 'deny' ? 'blocked' : 'check'} />
          {access === 'some' ? 'by request' : access}
        </span>
      </Cell>
      <Cell at="wide">
        <span class="cut quiet" title={note}>
          {note}
        </span>
      </Cell>
      <Cell at="value">
        <RuleMenu rule={rule} rules={rules} />
      </Cell>
    </>
  );
}

function RuleMenu({ rule, rules }: Omit<CellsProps, 'other'>) {
  const { SourceName, SourcePeer, DestinationName } = rule;
  const reason = missing('intention', 'write', DestinationName) || undefined;
  const rest = rules.filter((one) => one !== rule);
  // Rules for peers and for parts of requests are more than this menu can say: they are edited as an entry.
  const isSimple = !SourcePeer && accessOf(rule) !== 'some';
  return (
    <Menu icon="more" look="bare" label={`Actions for ${nameOf(SourceName)} → ${nameOf(DestinationName)}`}>
      {isSimple && (
        <button
          type="button"
          disabled={reason !== undefined}
          title={reason}
          onClick={() => askToEdit({ destination: DestinationName, rule })}
        >
          Edit
        </button>
      )}
      {!SourcePeer && (
        <button
          type="button"
          disabled={reason !== undefined}
          title={reason}
          onClick={() => askToDelete(rule, decidingRule(rest, SourceName, DestinationName))}
        >
          Delete
        </button>
      )}
      <a href={`${serviceHref(DestinationName, 'routing')}?entry=service-intentions`}>Edit as entry</a>
    </Menu>
  );
}
