import { shapeOf, useComponents } from '../../../live/components';
import { Facts } from '../../../parts/facts';
import { Health } from '../../../parts/health';
import styles from './node-page.module.css';
import type { SectionProps } from './node-page';

/** The programs of a node whose components run apart. */
export function Components({ node }: SectionProps) {
  return (
    <div class={styles.details}>
      {useComponents(node.Node).map((one, at) => (
        <section key={at}>
          <h2>
            <Health state={shapeOf(one)} isSilent /> {one.Component}
          </h2>
          <Facts
            facts={[
              ['state', one.Reason ? `${one.State}: ${one.Reason}` : one.State],
              ['version', one.Version],
              ['role', one.Owner ? "owner of the node's state" : one.Replica ? 'replica' : ''],
              ...Object.entries(one.Addresses).map(
                ([name, address]) => [name === one.Component ? 'address' : name, <code>{address}</code>] as const,
              ),
            ]}
          />
        </section>
      ))}
    </div>
  );
}
