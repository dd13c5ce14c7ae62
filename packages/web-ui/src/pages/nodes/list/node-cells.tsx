import { shortNode } from '../../../live/node-names';
import { nodeState, reasonOf } from '../../../live/row-state';
import type { NodeRow } from '../../../live/rows';
import { nodes } from '../../../live/tables';
import { Health } from '../../../parts/health';
import { Cell } from '../../../parts/list';
import { Name } from '../../../parts/name';
import { count, counted } from '../../../parts/number';
import { Pulse } from '../../../parts/pulse';
import { Tag } from '../../../parts/tag';
import { href } from '../../../shell/router';
import { LEASED_NODE } from '../../service/instance';
import { RoundTrip } from '../round-trip';
import { versionOf, zoneOf } from '../traits';
import type { Distances } from '../use-distances';
import { isServer } from './is-server';
import styles from './nodes.module.css';

interface NodeCellsProps {
  readonly name: string;
  readonly runs: string | undefined;
  readonly distances: Distances;
  readonly leader: string | undefined;
  /** Others are faint. */
  readonly newest: string;
}

/** Reads its row as a signal: a change draws this row and no other. */
export function NodeCells({ name, runs, distances, leader, newest }: NodeCellsProps) {
  const row = nodes.get(name)?.value;
  if (!row) return null;
  const version = versionOf(row);
  const reason = reasonOf(row);
  const runsHere = [illText(row), servicesText(row)].filter(Boolean).join(' · ');
  return (
    <>
      <Cell at="lead" to={href('nodes', name)}>
        <Health state={nodeState(row)} />
        <Name text={shortNode(name)} title={name} />
        {name === LEASED_NODE && <Tag>no agents</Tag>}
        {row.IsOutOfService && nodeState(row) === 'critical' && <Tag>out of service</Tag>}
        {name === leader ? <Tag>leader</Tag> : isServer(row) && <Tag>server</Tag>}
      </Cell>
      <Cell at="wide">
        <code class="cut" title={row.Address}>
          {row.Address}
        </code>
      </Cell>
      <Cell at="detail">
        <span class={`cut ${reason ? '' : 'quiet'}`} title={reason || runsHere}>
          {reason || runsHere}
        </span>
      </Cell>
      <Cell at="wide" align="end">
        {count(row.InstanceCount)}
      </Cell>
      <Cell at="wide">
        <span class="cut" title={zoneOf(row)}>
          {zoneOf(row)}
        </span>
      </Cell>
      <Cell at="wide">
        <span class={version === newest ? '' : styles.old}>{version}</span>
      </Cell>
      <Cell at="value" align="end">
        {/* The last one of a failed node is of no use. */}
        {nodeState(row) === 'critical' ? <None /> : <RoundTrip name={name} distances={distances} />}
      </Cell>
      <Cell at="trend">
        <Pulse runs={runs} step={3} />
      </Cell>
    </>
  );
}

const servicesText = ({ Services, ServiceCount }: NodeRow): string =>
  Services.join(', ') + (ServiceCount > Services.length ? ` and ${count(ServiceCount - Services.length)} more` : '');

/** Why the last hour of a healthy node can be red: it has the checks of its services, too. */
const illText = ({ ChecksCritical, ChecksOfOverrides = 0, ChecksWarning }: NodeRow): string =>
  ChecksCritical > ChecksOfOverrides
    ? `${counted(ChecksCritical - ChecksOfOverrides, 'check')} critical`
    : ChecksWarning > 0
      ? `${counted(ChecksWarning, 'check')} warning`
      : '';

const None = () => <span class="faint">–</span>;
