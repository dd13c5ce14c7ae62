import { useComputed } from '@preact/signals';
import type { ComponentType } from 'preact';
import { useComponents } from '../../../live/components';
import { nodeState, reasonOf } from '../../../live/row-state';
import { nodes, useTable } from '../../../live/tables';
import { NotLoaded } from '../../../parts/not-loaded';
import { Tabs } from '../../../parts/tabs';
import { href } from '../../../shell/router';
import type { OnNode } from '../on-node';
import { ChecksAndServices } from './checks-and-services';
import { Components } from './components';
import { Details } from './details';
import { LockSessions } from './lock-sessions';
import { NodeHead } from './node-head';
import { RoundTrips } from './round-trips';
import { NodeTimeline } from './node-timeline';
import { nodeOf, type RowOnNode } from './rows';
import { Unknown } from './unknown';
import { useSessions } from './use-sessions';

export interface SectionProps {
  readonly node: OnNode;
}

interface Section {
  /** Consul's names, the first one for links. */
  readonly names: readonly string[];
  readonly title: string;
  readonly View: ComponentType<SectionProps>;
}

const SECTIONS: readonly Section[] = [
  { names: ['health-checks', 'service-instances'], title: 'Checks and services', View: ChecksAndServices },
  { names: ['timeline'], title: 'Check timeline', View: NodeTimeline },
  { names: ['rtt', 'round-trip-time'], title: 'Round trips', View: RoundTrips },
  { names: ['lock-sessions'], title: 'Lock sessions', View: LockSessions },
  { names: ['components'], title: 'Components', View: Components },
  { names: ['metadata'], title: 'Details', View: Details },
];

/** `/ui/<dc>/nodes/<node>/<section>` */
export function NodePage({ name, section }: { readonly name: string; readonly section: string }) {
  const table = useTable<RowOnNode>(`node:${name}`);
  const node = useComputed(() => (void table.version.value, nodeOf(table.all())));
  const sessions = useSessions(name).value.data;
  const components = useComponents(name);
  if (!table.isReady.value) return <NotLoaded name={name} place="nodes" known={lastKnown(name)} />;
  if (!node.value) return <Unknown name={name} />;
  const sections = SECTIONS.filter(({ View }) => View !== Components || components.length > 0);
  const current = sections.find(({ names }) => names.includes(section)) ?? SECTIONS[0]!;
  const counts: Readonly<Record<string, number | undefined>> = {
    'health-checks': node.value.Services?.length,
    'lock-sessions': sessions?.length,
    components: components.length,
  };
  return (
    <>
      <NodeHead node={node.value} />
      <Tabs
        tabs={sections.map((one) => ({
          title: one.title,
          to: href('nodes', name, one.names[0]!),
          isCurrent: one === current,
          count: counts[one.names[0]!],
        }))}
      />
      <current.View node={node.value} />
    </>
  );
}

function lastKnown(name: string) {
  const row = nodes.get(name)?.value;
  if (!row) return undefined;
  const facts = [
    ['Address', row.Address],
    ['Reason', reasonOf(row)],
    ['Instances', row.InstanceCount],
  ] as const;
  return { state: nodeState(row), facts };
}
