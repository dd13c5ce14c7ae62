import type { ReadonlySignal } from '@preact/signals';
import { shortNode } from '../../../live/node-names';
import { FilterBar, FilterField } from '../../../parts/filter-bar';
import type { HealthState } from '../../../parts/health';
import { Cell, List } from '../../../parts/list';
import { whyOff } from '../../../parts/overrides';
import { OnPhone } from '../../../parts/on-phone';
import { Pulse } from '../../../parts/pulse';
import { StateChoices } from '../../../parts/state-choices';
import { NoMatch } from '../../../parts/state-view';
import { Tag } from '../../../parts/tag';
import { address, go, href, withQuery } from '../../../shell/router';
import { addressOf, checksText, instanceKey, instanceName, LEASED_NODE, stateOf, type Instance } from '../instance';
import { AddressCell, InstanceCell, OnNode } from './instance-cell';
import { selectInstances } from './instance-filter';
import { InstanceMenu } from './instance-menu';
import styles from './instances.module.css';
import { StateTime } from './state-time';
import { askWeight } from './weight';

const COLUMNS =
  'minmax(128px, 1.2fr) minmax(56px, 116px) minmax(96px, 152px) minmax(96px, 1.6fr) 44px minmax(48px, 90px) 32px';
const HEADINGS = ['Instance', 'Node', 'Address', 'Checks', 'Weight', 'Last hour', ''];

interface InstanceListProps {
  readonly instances: readonly Instance[];
  readonly pulses: ReadonlySignal<ReadonlyMap<string, string>>;
}

/** Shorter lists are seen at once. */
const FILTERED_MIN = 15;
const SORT_VALUES = {
  Instance: ({ Service }: Instance) => Service.ID,
  Node: ({ Node }: Instance) => Node.Node,
  Address: addressOf,
  Checks: (instance: Instance) => checksText(instance),
  Weight: ({ Service }: Instance) => Service.Weights.Passing,
};

const change = (changes: Readonly<Record<string, string>>): void => go(withQuery(changes), 'replace');

/** The worst first. `?filter=` and `?status=` make it a link to some of them. */
export function InstanceList({ instances, pulses }: InstanceListProps) {
  const { query } = address.value;
  const filter = { text: query.get('filter') ?? '', state: (query.get('status') ?? '') as HealthState | '' };
  const shown = selectInstances(instances, filter);
  return (
    <div class={styles.instances}>
      {(instances.length >= FILTERED_MIN || shown.length < instances.length) && (
        <FilterBar>
          <FilterField
            label="Filter instances"
            placeholder="Name, node, address, tag, reason"
            value={filter.text}
            onInput={(text) => change({ filter: text })}
          />
          <StateChoices
            rows={instances}
            stateOf={stateOf}
            value={filter.state}
            onChange={(status) => change({ status })}
          />
        </FilterBar>
      )}
      {shown.length === 0 ? (
        <NoMatch what="instance" hidden={instances.length} onClear={() => change({ filter: '', status: '' })} />
      ) : (
        <List
          label="Instances"
          columns={COLUMNS}
          headings={HEADINGS}
          items={shown}
          keyOf={instanceKey}
          orderedBy={JSON.stringify(filter)}
          sortValues={SORT_VALUES}
        >
          {(instance) => <Cells instance={instance} all={instances} runs={pulses.value.get(instanceKey(instance))} />}
        </List>
      )}
    </div>
  );
}

interface CellsProps {
  readonly instance: Instance;
  readonly all: readonly Instance[];
  readonly runs: string | undefined;
}

function Cells({ instance, all, runs }: CellsProps) {
  const { Node, Service } = instance;
  const text = `${checksText(instance)}${Service.Protected ? ' (protected)' : ''}`;
  return (
    <>
      <InstanceCell instance={instance}>
        <OnPhone>
          <OnNode node={Node.Node} />
        </OnPhone>
        {(Service.Tags ?? []).slice(0, 1).map((tag) => (
          <Tag key={tag}>{tag}</Tag>
        ))}
      </InstanceCell>
      <Cell at="wide">
        {Node.Node === LEASED_NODE ? (
          <span class="faint">no agent</span>
        ) : (
          <a class="cut" href={href('nodes', Node.Node)} title={Node.Node}>
            {shortNode(Node.Node)}
          </a>
        )}
      </Cell>
      <AddressCell instance={instance} />
      <Cell at="detail">
        <span class="cut" title={text}>
          <OnPhone>{stateOf(instance) === 'passing' && `${addressOf(instance)} · `}</OnPhone>
          {text}
        </span>
        <StateTime instance={instance} />
      </Cell>
      <Cell at="wide">
        <WeightButton instance={instance} all={all} />
      </Cell>
      <Cell at="trend">
        <Pulse runs={runs} step={3} />
      </Cell>
      <Cell at="value">
        <InstanceMenu instance={instance} all={all} />
      </Cell>
    </>
  );
}

function WeightButton({ instance, all }: Omit<CellsProps, 'runs'>) {
  const { Service, Weights } = instance.Service;
  const reason = whyOff('service', [Service]);
  return (
    <button
      type="button"
      class={styles.weight}
      disabled={reason !== undefined}
      title={reason ?? 'Change the weight'}
      aria-label={`Weight of ${instanceName(instance)}: ${Weights.Passing}`}
      onClick={() => askWeight(instance, all)}
    >
      {Weights.Passing}
    </button>
  );
}
