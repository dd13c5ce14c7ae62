import { useChangeTimes, type Pulses } from '../../live/last-hour';
import { shortNode } from '../../live/node-names';
import { isOut, nodeState, reasonOf, serviceState } from '../../live/row-state';
import type { NodeRow, ServiceRow } from '../../live/rows';
import { Health } from '../../parts/health';
import { count, counted } from '../../parts/number';
import { Section } from '../../parts/section';
import { SinceClock } from '../../parts/time';
import { href, hrefInNamespace } from '../../shell/router';
import { serviceHref } from '../../shell/service-href';
import { commonTrait, type CommonTrait } from '../nodes/traits';
import { causesOf, isInTrouble, type Symptom } from './causes';
import { failuresOf, illInstances, type Failure } from './failures';
import styles from './overview.module.css';
import { medianOf, useDownTimes } from './use-down-times';
import { useUpstreams } from './use-upstreams';

/** The rest is one click away. */
const SHOWN = 8;
/** Names in a line; what has no room is cut off. */
const NAMES_SHOWN = 20;

interface CausesProps {
  readonly services: readonly ServiceRow[];
  readonly nodes: readonly NodeRow[];
  readonly pulses: Pulses;
}

/** What is wrong, grouped by what probably explains it. Equal failures are one. */
export function Causes({ services, nodes, pulses }: CausesProps) {
  const upstreams = useUpstreams(services.filter(isInTrouble));
  const serviceTimes = useChangeTimes('services').value;
  const failedNodes = nodes.filter((node) => nodeState(node) === 'critical');
  const downSince = useDownTimes(failedNodes);
  const failures = failuresOf(causesOf({ services, failedNodes, pulses, upstreams, serviceTimes, downSince }));
  if (failures.length === 0) return null;
  const rest = failures.slice(SHOWN);
  return (
    <Section title="Needs attention">
      {failures.slice(0, SHOWN).map((failure) => (
        <FailureView
          key={`${failure.nodes[0]?.Node} ${failure.services[0]?.Name}`}
          failure={failure}
          since={medianOf([
            ...failure.nodes.map(({ Node }) => downSince(Node)),
            ...failure.services.map(({ Name }) => serviceTimes.get(Name)),
          ])}
          trait={commonTrait(nodesOf(failure, nodes), nodes)}
        />
      ))}
      {rest.length > 0 && (
        <p class={styles.more}>
          <a href={rest.every(({ nodes: own }) => own.length > 0) ? href('nodes') : href('services')}>
            and {count(rest.length)} more
          </a>
        </p>
      )}
    </Section>
  );
}

/** Those that have failed, or on which the instances have failed. */
function nodesOf({ nodes, services }: Failure, all: readonly NodeRow[]): readonly NodeRow[] {
  if (nodes.length > 0) return nodes;
  const names = new Set(services.map(({ Reason }) => Reason?.Node));
  return names.size < 2 ? [] : all.filter(({ Node }) => names.has(Node));
}

interface FailureProps {
  readonly failure: Failure;
  /** When it began. */
  readonly since: number | undefined;
  /** What its nodes have in common. */
  readonly trait: CommonTrait | undefined;
}

function FailureView({ failure, since, trait }: FailureProps) {
  const { nodes, services, state, text, symptoms } = failure;
  const isGroup = nodes.length + services.length > 1;
  return (
    <article class={styles.cause}>
      <header>
        <Health state={state} />
        <Title failure={failure} trait={trait} />
        {!isGroup && (
          <span class="cut" title={(nodes[0] ?? services[0])!.Reason?.Output}>
            {text}
          </span>
        )}
        {!isGroup && services[0] && <Left row={services[0]} />}
        {since !== undefined && <SinceClock at={since} />}
      </header>
      {isGroup && text && <p class={styles.reason}>{text}</p>}
      {isGroup && trait && (
        <p class={styles.trait}>
          All {trait.text}
          {nodes.length === trait.total && ', and every node there is down'}.
        </p>
      )}
      {isGroup && nodes.length > 0 && (
        <NameLine
          title="Nodes"
          names={nodes.map(({ Node }) => Node)}
          to={(name) => href('nodes', name)}
          textOf={shortNode}
        />
      )}
      <Services rows={isGroup ? services : []} />
      {symptoms.length > SHOWN ? (
        <Services rows={symptoms.map(({ row }) => row)} />
      ) : (
        symptoms.map((symptom) => <SymptomView key={symptom.row.Name} symptom={symptom} />)
      )}
    </article>
  );
}

/** What has failed, with the list of all of it. */
function Title({ failure: { nodes, services, kind }, trait }: Omit<FailureProps, 'since'>) {
  const [node, service] = [nodes[0], services[0]];
  if (nodes.length > 1) {
    const query = new URLSearchParams({ status: 'critical', ...(trait && { filter: trait.filter }) });
    return <a href={`${href('nodes')}?${query}`}>{counted(nodes.length, 'node')} are down</a>;
  }
  if (node) return <a href={href('nodes', node.Node)}>{node.Node} is down</a>;
  if (services.length === 1) return <a href={serviceHref(service!.Name)}>{service!.Name}</a>;
  const instances = services.reduce((sum, row) => sum + illInstances(row), 0);
  const [namespace, ...others] = new Set(services.map(({ Namespace }) => Namespace));
  const list = hrefInNamespace(namespace, 'services');
  return (
    <a href={others.length > 0 ? href('namespaces') : `${list}?${new URLSearchParams({ reason: kind })}`}>
      {counted(instances, 'instance')} of {counted(services.length, 'service')} not passing
    </a>
  );
}

/** Which of many services are down, and which go on with fewer instances. */
function Services({ rows }: { readonly rows: readonly ServiceRow[] }) {
  const critical = rows.filter((row) => serviceState(row) === 'critical');
  const [out, reduced] = [critical.filter(isOut), critical.filter((row) => !isOut(row))];
  const others = rows.filter((row) => serviceState(row) !== 'critical');
  const to = (name: string): string => serviceHref(name);
  return (
    <>
      {(
        [
          ['Down', out],
          ['Degraded', reduced],
          ['Warning', others],
        ] as const
      ).map(([title, some]) => (
        <NameLine key={title} title={title} names={some.map(({ Name }) => Name)} to={to} />
      ))}
    </>
  );
}

interface NameLineProps {
  readonly title: string;
  readonly names: readonly string[];
  readonly to: (name: string) => string;
  readonly textOf?: (name: string) => string;
}

const NameLine = ({ title, names, to, textOf = (name) => name }: NameLineProps) =>
  names.length === 0 ? null : (
    <p class={styles.names}>
      <span>
        {title} <b data-value>{count(names.length)}</b>
      </span>
      <span class="cut">
        {names.slice(0, NAMES_SHOWN).map((name, at) => (
          <>
            {at > 0 && ', '}
            <a href={to(name)}>{textOf(name)}</a>
          </>
        ))}
        {names.length > NAMES_SHOWN && ' …'}
      </span>
    </p>
  );

/** `3 of 8 instances passing` */
const Left = ({ row }: { readonly row: ServiceRow }) => (
  <span class={styles.left}>
    {row.Instances?.Passing ?? 0} of {counted(row.InstanceCount, 'instance')} passing
  </span>
);

function SymptomView({ symptom: { row, probably } }: { readonly symptom: Symptom }) {
  const text = [reasonOf(row), probably && `probably because ${probably}`].filter(Boolean).join(' · ');
  return (
    <a class={styles.symptom} href={serviceHref(row.Name)}>
      <Health state={serviceState(row)} />
      <b class="cut" title={row.Name}>
        {row.Name}
      </b>
      <span class="cut" title={text}>
        {text}
      </span>
      <Left row={row} />
    </a>
  );
}
