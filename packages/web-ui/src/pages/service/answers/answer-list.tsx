import { Health } from '../../../parts/health';
import { Cell, List } from '../../../parts/list';
import { href } from '../../../shell/router';
import { hostAndPort, instanceKey, percent, stateOf, type Instance } from '../instance';
import { OnNode } from '../instances/instance-cell';
import styles from './answers.module.css';
import { reasonFor, type ExplainedInstance, type Way } from './explanation';

const COLUMNS = 'minmax(200px, 1.4fr) minmax(96px, 160px) minmax(96px, 136px) minmax(160px, 2fr)';

interface AnswerListProps {
  readonly explained: readonly ExplainedInstance[];
  readonly instances: readonly Instance[];
  readonly way: Way;
}

/** Those left out, which somebody looks for, then the others in the order of the answer. */
export function AnswerList({ explained, instances, way }: AnswerListProps) {
  const byKey = new Map(instances.map((instance) => [instanceKey(instance), instance]));
  const keyOf = ({ Node, ServiceID }: ExplainedInstance): string => `${Node}/${ServiceID}`;
  // DNS gives both weights away: that for warnings while there is one.
  const weightIn = (one: ExplainedInstance): number => {
    const instance = byKey.get(keyOf(one));
    if (!instance || !one.Included[way]) return 0;
    const { Weights, Protected } = instance.Service;
    const { Passing, Warning } = Weights;
    return stateOf(instance) === 'passing' || Protected ? Passing : Warning;
  };
  const leftOutFirst = explained.toSorted((a, b) => Number(a.Included[way]) - Number(b.Included[way]));
  const total = explained.reduce((sum, one) => sum + weightIn(one), 0);
  return (
    <List
      label="Instances"
      columns={COLUMNS}
      headings={['Instance', 'Address', 'Share by weight', 'Why']}
      items={leftOutFirst}
      keyOf={keyOf}
      orderedBy={way}
      sortValues={{
        Instance: ({ ServiceID }) => ServiceID,
        Address: ({ Address, Port }) => hostAndPort(Address, Port),
        'Share by weight': weightIn,
        Why: (one) => reasonFor(one, way),
      }}
    >
      {(one) => <Cells one={one} instance={byKey.get(keyOf(one))} way={way} weight={weightIn(one)} total={total} />}
    </List>
  );
}

interface CellsProps {
  readonly one: ExplainedInstance;
  readonly instance: Instance | undefined;
  readonly way: Way;
  readonly weight: number;
  readonly total: number;
}

function Cells({ one, instance, way, weight, total }: CellsProps) {
  const { Node, ServiceID, Address, Port, Included } = one;
  const reason = reasonFor(one, way);
  const text = Included[way]
    ? reason || `weight ${weight} of ${total}`
    : `left out: ${reason.charAt(0).toLowerCase()}${reason.slice(1)}`;
  return (
    <>
      <Cell at="lead" to={instance && href('services', instance.Service.Service, 'instances', Node, ServiceID)}>
        {instance && <Health state={stateOf(instance)} />}
        <b class="cut" title={ServiceID}>
          {ServiceID}
        </b>
        <OnNode node={Node} />
      </Cell>
      <Cell at="wide">
        <code class="cut quiet">{hostAndPort(Address, Port)}</code>
      </Cell>
      <Cell at="value">{Included[way] ? <Share part={weight} whole={total} /> : <span class="faint">none</span>}</Cell>
      <Cell at="detail">
        <span class={Included[way] ? 'cut faint' : 'cut'} title={text}>
          {text}
        </span>
      </Cell>
    </>
  );
}

const Share = ({ part, whole }: { readonly part: number; readonly whole: number }) => (
  <>
    <span class={styles.share} aria-hidden="true">
      <i style={{ width: `${(part / Math.max(1, whole)) * 100}%` }} />
    </span>
    {percent(part, whole)}
  </>
);
