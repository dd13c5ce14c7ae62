import { Icon } from '../../parts/icon';
import { Cell, List } from '../../parts/list';
import { Tag } from '../../parts/tag';
import type { Limit } from './limit';

export interface LimitRow extends Limit {
  /** Its editor. */
  readonly to: string;
  /** Requests above it; undefined if that is not known. */
  readonly above: { readonly count: number; readonly text: string } | undefined;
}

const COLUMNS = 'minmax(120px, 1fr) minmax(96px, 144px) minmax(140px, 2fr) 80px minmax(120px, 1.4fr)';
const SORT_VALUES = {
  Limit: ({ name }: LimitRow) => name,
  For: ({ holder }: LimitRow) => holder,
  Mode: ({ mode }: LimitRow) => mode,
  'Above the limit': ({ above }: LimitRow) => above?.count,
};

export const LimitList = ({ label, rows }: { readonly label: string; readonly rows: readonly LimitRow[] }) => (
  <List
    label={label}
    columns={COLUMNS}
    headings={['Limit', 'For', 'Requests per second', 'Mode', 'Above the limit']}
    items={rows}
    keyOf={({ kind, name }) => `${kind} ${name}`}
    sortValues={SORT_VALUES}
  >
    {({ name, to, holder, rates, mode, above }) => (
      <>
        <Cell at="lead" to={to}>
          <Icon name="limits" />
          <b class="cut" title={name}>
            {name}
          </b>
        </Cell>
        <Cell at="wide">
          <span class="cut quiet">{holder}</span>
        </Cell>
        <Cell at="detail">
          <span class="cut" title={rates}>
            {rates}
          </span>
        </Cell>
        <Cell at="value">
          <Tag>{mode}</Tag>
        </Cell>
        <Cell at="trend">
          <span class={above?.count ? 'cut' : 'cut faint'} title={above?.text}>
            {above?.text ?? '–'}
          </span>
        </Cell>
      </>
    )}
  </List>
);
