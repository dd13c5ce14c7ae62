import { Icon } from '../../../parts/icon';
import { Cell, List } from '../../../parts/list';
import { Menu, MenuAction } from '../../../parts/menu';
import { serviceHref } from '../../../shell/service-href';
import { askToDelete } from './changes';
import { askToEdit } from './edit-rule';
import styles from './intentions.module.css';
import { missingFor, nameOf, sidesText } from './names';
import { actionText } from './permission';
import { accessOf, ANY, isWildcard, type Rule } from './rule';

const COLUMNS = 'minmax(112px, 1fr) minmax(112px, 1fr) minmax(112px, 2fr) minmax(96px, 1.5fr) 32px';

export const ACCESS_ICONS = { allow: 'check', deny: 'blocked', some: 'queries' } as const;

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
    {(rule) => <Cells rule={rule} other={rule[others]} />}
  </List>
);

interface CellsProps {
  readonly rule: Rule;
  readonly other: string;
}

function Cells({ rule, other }: CellsProps) {
  const { SourceName, SourcePeer, DestinationName, Description } = rule;
  const source = SourcePeer
    ? `${SourceName === ANY ? 'any service' : SourceName} of ${SourcePeer}`
    : nameOf(SourceName);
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
          <Icon name={ACCESS_ICONS[accessOf(rule)]} />
          <span class="cut" title={actionText(rule)}>
            {actionText(rule)}
          </span>
        </span>
      </Cell>
      <Cell at="wide">
        <span class="cut quiet" title={Description}>
          {Description}
        </span>
      </Cell>
      <Cell at="value">
        <RuleMenu rule={rule} />
      </Cell>
    </>
  );
}

/** The rules for peers are edited as an entry. */
function RuleMenu({ rule }: Omit<CellsProps, 'other'>) {
  const { SourcePeer, DestinationName } = rule;
  const off = missingFor(DestinationName);
  return (
    <Menu icon="more" look="bare" label={`Actions for ${sidesText(rule)}`}>
      {!SourcePeer && (
        <>
          <MenuAction isOff={off} onClick={() => askToEdit({ destination: DestinationName, rule })}>
            Edit
          </MenuAction>
          <MenuAction isOff={off} onClick={() => askToDelete(rule)}>
            Delete
          </MenuAction>
        </>
      )}
      <a href={`${serviceHref(DestinationName, 'routing')}?entry=service-intentions`}>Edit as entry</a>
    </Menu>
  );
}
