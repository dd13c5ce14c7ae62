import type { ComponentType } from 'preact';
import { useMemo } from 'preact/hooks';
import { compareNames } from '../../live/name-order';
import { reasonOf, serviceState } from '../../live/row-state';
import { services } from '../../live/tables';
import { NotLoaded } from '../../parts/not-loaded';
import { Tabs } from '../../parts/tabs';
import { settings } from '../../settings';
import { href } from '../../shell/router';
import { Answers } from './answers/answers';
import { Details } from './details/details';
import { Intentions } from './intentions/intentions';
import { Routing } from './routing/routing';
import { instanceKey, type Instance } from './instance';
import { Instances } from './instances/instances';
import { ServiceHead } from './service-head';
import { CheckTimelineView } from './timeline/check-timeline';
import { Topology } from './topology/topology';
import { Unknown } from './unknown';
import { useInstances } from './use-instances';

export interface SectionProps {
  readonly service: string;
  /** In the order of their names. */
  readonly instances: readonly Instance[];
}

interface Section {
  readonly name: string;
  /** Of Consul's pages whose content is here. */
  readonly others?: readonly string[];
  readonly title: string;
  readonly View: ComponentType<SectionProps>;
  /** Not where `connect.enabled` is false. */
  readonly isMesh?: boolean;
}

const ALL: readonly Section[] = [
  { name: 'topology', title: 'Topology', View: Topology, isMesh: true },
  { name: 'instances', title: 'Instances', View: Instances },
  { name: 'timeline', title: 'Check timeline', View: CheckTimelineView },
  { name: 'answers', title: 'Responses', View: Answers },
  { name: 'intentions', title: 'Intentions', View: Intentions, isMesh: true },
  { name: 'routing', title: 'Routing', View: Routing, isMesh: true },
  { name: 'details', others: ['tags', 'services', 'upstreams'], title: 'Details', View: Details },
];
/** The others are also there for services that only rules and routes name. */
const NEED_INSTANCES = new Set(['topology', 'instances', 'answers', 'details']);
const sections = ALL.filter(({ isMesh }) => settings.connect || !isMesh);

export const isSection = (text: string): boolean =>
  ALL.some(({ name, others }) => name === text || others?.includes(text));

/** `/ui/<dc>/services/<service>/<section>` */
export function ServicePage({ service, section }: { readonly service: string; readonly section: string }) {
  const known = useInstances(service);
  const instances = useMemo(() => known?.toSorted(byName), [known]);
  const { name, View } = sections.find((one) => one.name === section || one.others?.includes(section)) ?? sections[0]!;
  if (!instances) return <NotLoaded name={service} place="services" known={lastKnown(service)} />;
  return (
    <>
      <ServiceHead service={service} instances={instances} />
      <Tabs
        tabs={sections.map((one) => ({
          title: one.title,
          to: href('services', service, one.name),
          isCurrent: one.name === name,
          count: one.name === 'instances' ? instances.length : undefined,
        }))}
      />
      {instances.length === 0 && NEED_INSTANCES.has(name) ? (
        <Unknown service={service} />
      ) : (
        <View service={service} instances={instances} />
      )}
    </>
  );
}

function lastKnown(service: string) {
  const row = services.get(service)?.value;
  if (!row) return undefined;
  const facts = [
    ['Instances', `${row.Instances?.Passing ?? 0} of ${row.InstanceCount} passing`],
    ['Reason', reasonOf(row)],
    ['Tags', row.Tags?.join(', ')],
  ] as const;
  return { state: serviceState(row), facts };
}

const byName = (a: Instance, b: Instance): number =>
  compareNames(a.Service.ID, b.Service.ID) || compareNames(instanceKey(a), instanceKey(b));
