import { useMemo } from 'preact/hooks';
import { nodes } from '../../../live/tables';
import { Health } from '../../../parts/health';
import { nodeState } from '../../../live/row-state';
import { Cell, List } from '../../../parts/list';
import { Empty } from '../../../parts/state-view';
import { href } from '../../../shell/router';
import { roundTripsFrom, tripText } from '../distance';
import { distinct, zoneOf } from '../traits';
import { useCoordinates } from '../use-coordinates';
import type { SectionProps } from './node-page';
import { TripChart } from './trip-chart';
import { lanesOf, medianOf, type Trip } from './trips';

const COLUMNS = 'minmax(160px, 1fr) minmax(80px, 1fr) 96px';
const HEADINGS = ['Node', 'Zone', ['Round trip', 'end'] as const];
const SORT_VALUES = {
  Node: ({ node }: Trip) => node,
  Zone: ({ zone }: Trip) => zone,
  'Round trip': ({ ms }: Trip) => ms,
};

/** From network coordinates, which agents find out while they probe each other. */
export function RoundTrips({ node: { Node: name } }: SectionProps) {
  const rows = useCoordinates();
  const trips = useMemo(() => tripsFrom(name, rows), [name, rows]);
  if (trips.length === 0)
    return (
      <Empty title="No round trips are known">
        <p>Agents measure them while they probe each other. A node without an agent has none.</p>
      </Empty>
    );
  const [median, farthest] = [medianOf(trips), trips.at(-1)!];
  return (
    <>
      <p>
        Half of the other nodes answer within <b>{tripText(median.ms)}</b>, the farthest within{' '}
        <b>{tripText(farthest.ms)}</b>.
      </p>
      <TripChart lanes={lanesOf(trips, distinct(trips.map(({ zone }) => zone)))} longestMs={farthest.ms} />
      <List
        label="Round trips"
        columns={COLUMNS}
        headings={HEADINGS}
        items={trips}
        keyOf={({ node }) => node}
        sortValues={SORT_VALUES}
      >
        {(trip) => <Cells trip={trip} />}
      </List>
    </>
  );
}

function tripsFrom(name: string, rows: Parameters<typeof roundTripsFrom>[1]): readonly Trip[] {
  return [...roundTripsFrom(name, rows)]
    .map(([node, ms]) => {
      const row = nodes.get(node)?.peek();
      return { node, ms, zone: row ? zoneOf(row) : '' };
    })
    .sort((a, b) => a.ms - b.ms);
}

function Cells({ trip: { node, zone, ms } }: { readonly trip: Trip }) {
  const row = nodes.get(node)?.value;
  return (
    <>
      <Cell at="lead" to={href('nodes', node)}>
        {row && <Health state={nodeState(row)} />}
        <b class="cut" title={node}>
          {node}
        </b>
      </Cell>
      <Cell at="detail">{zone}</Cell>
      <Cell at="value" align="end">
        {tripText(ms)}
      </Cell>
    </>
  );
}
