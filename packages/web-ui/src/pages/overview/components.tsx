import { shapeOf, useComponents, type ComponentRow } from '../../live/components';
import { Health } from '../../parts/health';
import { Section } from '../../parts/section';
import { href } from '../../shell/router';
import styles from './overview.module.css';

/** One line for each kind of component, if any node runs them apart. */
export function Components() {
  const all = useComponents();
  const kinds = [...new Set(all.map(({ Component }) => Component))];
  if (kinds.length === 0) return null;
  return (
    <Section title="Components">
      {kinds.map((kind) => (
        <Kind key={kind} instances={all.filter(({ Component }) => Component === kind)} />
      ))}
    </Section>
  );
}

/** It links to the node that needs attention most. */
function Kind({ instances }: { readonly instances: readonly ComponentRow[] }) {
  const troubled = instances.filter((one) => shapeOf(one) !== 'passing');
  const worst = troubled.find(({ State }) => State === 'missing') ?? troubled[0] ?? instances[0]!;
  const versions = [...new Set(instances.flatMap(({ Version }) => Version || []))].sort();
  const state =
    troubled.length === 0
      ? `${instances.length} up`
      : `${instances.filter(({ State }) => State === worst.State).length} ${worst.State}`;
  return (
    <a class={styles.server} href={href('nodes', worst.Node, 'components')}>
      <Health state={shapeOf(worst)} />
      <b class="cut">{worst.Component}</b>
      <span>{[state, ...versions].join(' · ')}</span>
    </a>
  );
}
