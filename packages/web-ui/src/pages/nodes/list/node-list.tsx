import { useComputed } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import { useLastHour } from '../../../live/last-hour';
import { missing } from '../../../live/permissions';
import type { NodeRow } from '../../../live/rows';
import { nodes, services } from '../../../live/tables';
import { ChooseButton, ChosenBar } from '../../../parts/choosing/chosen-bar';
import { OverrideButtons } from '../../../parts/choosing/override-buttons';
import { useChoosing } from '../../../parts/choosing/use-choosing';
import type { HealthState } from '../../../parts/health';
import { List } from '../../../parts/list';
import { PageHead } from '../../../parts/page-head';
import { Filtered, Loading, NoMatch } from '../../../parts/state-view';
import { address, go, withQuery } from '../../../shell/router';
import { askDrain, askReturnToService, askMaintenance, askRemoval } from '../actions/node-overrides';
import { distinct, versionOf, zoneOf } from '../traits';
import { AddNode } from './add-node';
import { NodeCells } from './node-cells';
import { NodeFilterBar } from './node-filter-bar';
import { selectNodes, type NodeFilter } from './node-filter';
import { NoNodes } from './no-nodes';
import { useDistances } from '../use-distances';
import { useLeader } from './use-leader';

const COLUMNS = 'minmax(160px, 1fr) 112px minmax(96px, 1.6fr) 60px minmax(40px, 92px) 76px 68px 90px';
const HEADINGS = [
  ...['Node', 'Address', 'Failure or services'],
  ['Instances', 'end'] as const,
  ...['Zone', 'Consul API'],
  ['Round trip', 'end'] as const,
  'Last hour',
];

const filterOf = (query: URLSearchParams): NodeFilter => ({
  text: query.get('filter') ?? '',
  state: (query.get('status') ?? '') as HealthState | '',
  zone: query.get('zone') ?? '',
  version: query.get('version') ?? '',
});
const NO_FILTER = { filter: '', status: '', zone: '', version: '' };

const ORDER = {
  Node: ({ Node }: NodeRow) => Node,
  Address: ({ Address }: NodeRow) => Address,
  Instances: ({ InstanceCount }: NodeRow) => InstanceCount,
  Zone: zoneOf,
  'Consul API': versionOf,
};

export function NodeList() {
  const rows = useComputed(() => (void nodes.version.value, nodes.all()));
  const filter = useComputed(() => filterOf(address.value.query));
  const shown = useComputed(() => (void services.version.value, selectNodes(rows.value, filter.value, services.all())));
  const choosing = useChoosing(useComputed(() => shown.value.map(({ Node }) => Node)));
  const pulses = useLastHour('nodes');
  const distances = useDistances();
  const leader = useLeader();
  const sortValues = useMemo(
    () => ({ ...ORDER, 'Round trip': ({ Node }: NodeRow) => distances.trips.get(Node) }),
    [distances],
  );
  if (!nodes.isReady.value) return <Loading />;
  if (rows.value.length === 0) return <NoNodes />;
  const newest = distinct(rows.value.map(versionOf)).at(-1) ?? '';
  return (
    <>
      <PageHead title="Nodes">
        <ChooseButton choosing={choosing} />
        <AddNode />
      </PageHead>
      <NodeFilterBar rows={rows.value} filter={filter.value} />
      {shown.value.length === 0 ? (
        <NoMatch what="node" hidden={rows.value.length} onClear={() => go(withQuery(NO_FILTER), 'replace')} />
      ) : (
        <List
          label="Nodes"
          columns={COLUMNS}
          headings={HEADINGS}
          items={shown.value}
          keyOf={({ Node }) => Node}
          orderedBy={JSON.stringify(filter.value)}
          sortValues={sortValues}
          choosing={choosing}
        >
          {({ Node }) => <NodeCells name={Node} runs={pulses.value.get(Node)} {...{ distances, leader, newest }} />}
        </List>
      )}
      {missing('node', 'read') && <Filtered />}
      <ChosenBar choosing={choosing} what="node">
        {(names) => (
          <OverrideButtons
            resource="node"
            names={names}
            onDone={choosing.clear}
            isOutOfService={(name) => nodes.get(name)?.value.IsOutOfService ?? false}
            drain={askDrain}
            maintain={askMaintenance}
            useAgain={askReturnToService}
            remove={askRemoval}
          />
        )}
      </ChosenBar>
    </>
  );
}
