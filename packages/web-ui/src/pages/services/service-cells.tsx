import type { ServiceRow } from '../../live/rows';
import { services } from '../../live/tables';
import { Health } from '../../parts/health';
import { Cell } from '../../parts/list';
import { Name } from '../../parts/name';
import { Pulse } from '../../parts/pulse';
import { minutesSinceChange, UNKNOWN } from '../../parts/pulse-bars';
import { Tag, Tags } from '../../parts/tag';
import { minutesText } from '../../parts/time';
import { href } from '../../shell/router';
import { InstanceBars } from './instance-bars';
import { kindOf, kindTitle } from './kind-title';
import { isPathStep } from './registration';
import { reasonOf, serviceState } from '../../live/row-state';
import styles from './services.module.css';

interface ServiceCellsProps {
  readonly name: string;
  readonly runs: string | undefined;
  /** Minutes since the last change, if that was before the last hour. */
  readonly calm: number | undefined;
}

/** Reads its row as a signal: a change draws this row and no other. */
export function ServiceCells({ name, runs, calm }: ServiceCellsProps) {
  const row = services.get(name)?.value;
  if (!row) return null;
  const state = serviceState(row);
  const minutes = minutesSinceChange(runs) ?? calm;
  return (
    <>
      <Cell at="lead" to={isPathStep(name) ? undefined : href('services', name)}>
        <Health state={state} />
        <Name text={name} />
        {kindOf(row) !== 'service' && <Tag>{kindTitle(kindOf(row))}</Tag>}
        {row.Protected && <Tag>protected</Tag>}
      </Cell>
      <Cell at="value">
        <Passing row={row} />
      </Cell>
      <Cell at="detail">{state === 'passing' ? <Tags names={row.Tags} /> : <Reason row={row} />}</Cell>
      <Cell at="trend">
        <Pulse runs={runs} />
      </Cell>
      <Cell at="wide" align="end">
        <span
          class="faint"
          title={minutes === undefined && runs !== UNKNOWN ? 'No change in the last week' : undefined}
        >
          {minutesText(minutes) || '–'}
        </span>
      </Cell>
    </>
  );
}

const Passing = ({ row }: { readonly row: ServiceRow }) => (
  <>
    <b class={styles.passing}>{row.Instances?.Passing ?? row.InstanceCount}</b>
    <span class={styles.of}>of {row.InstanceCount}</span>
    <InstanceBars row={row} />
  </>
);

function Reason({ row }: { readonly row: ServiceRow }) {
  const reason = reasonOf(row);
  return (
    <span class="cut" title={reason}>
      {reason}
    </span>
  );
}
