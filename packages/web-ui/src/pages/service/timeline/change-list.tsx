import { reasonText } from '../../../live/failure-text';
import { Health } from '../../../parts/health';
import { Cell, List } from '../../../parts/list';
import { exactText, momentText } from '../../../parts/time';
import { address, withQuery } from '../../../shell/router';
import { healthOfStatus, overrideKindOf } from '../instance';
import { OnNode } from '../instances/instance-cell';
import { changeKey } from './lanes';
import type { Change } from './timeline';
import styles from './timeline.module.css';

const COLUMNS = '112px minmax(160px, 400px) minmax(0, 1fr)';

const SORT_VALUES = {
  Time: ({ Time }: Change) => -Date.parse(Time),
  Check: ({ ServiceID, Node }: Change) => [ServiceID, Node].filter(Boolean).join(' '),
};

/** A row is a link to its moment. */
export const ChangeList = ({ changes }: { readonly changes: readonly Change[] }) => (
  <List
    label="Changes of checks"
    columns={COLUMNS}
    headings={['Time', 'Check', 'Output']}
    items={changes}
    sortValues={SORT_VALUES}
    keyOf={changeKey}
  >
    {(change) => <Cells change={change} isChosen={address.value.query.get('at') === change.Time} />}
  </List>
);

function Cells({ change, isChosen }: { readonly change: Change; readonly isChosen: boolean }) {
  const { Time, ServiceID, Node, Name, CheckID = '', Status = '', Output = '', Action, Message } = change;
  const overrideKind = overrideKindOf({ CheckID });
  const text = [reasonText(Output), Message].filter(Boolean).join(' · ') || Action;
  return (
    <>
      <Cell at="value" to={withQuery({ at: isChosen ? undefined : Time })}>
        <time class={isChosen ? styles.chosen : 'quiet'} dateTime={Time} title={exactText(Date.parse(Time))}>
          {momentText(Date.parse(Time))}
        </time>
      </Cell>
      <Cell at="lead">
        <Health state={overrideKind ? 'maintenance' : healthOfStatus(Status)} />
        <b class="cut">{ServiceID || Node}</b>
        {ServiceID && Node && <OnNode node={Node} />}
        <span class="cut quiet">{overrideKind || Action === 'removed' ? Action : Name || CheckID}</span>
      </Cell>
      <Cell at="detail">
        <code class="cut" title={Output || text}>
          {text}
        </code>
      </Cell>
    </>
  );
}
