import { Empty } from '../../../parts/state-view';
import { settings } from '../../../settings';
import { worstFirst } from '../../service/instance';
import { CheckView } from '../../service/instances/check-list';
import { instancesOn } from '../on-node';
import { HowKnown } from './how-known';
import { InstancesHere } from './instances-here';
import styles from './node-page.module.css';
import type { SectionProps } from './node-page';
import { OtherNamespaces } from './other-namespaces';
import { ownChecks, ownHealth } from './own-health';

export function ChecksAndServices({ node }: SectionProps) {
  const own = ownChecks(node.Checks);
  const instances = worstFirst(instancesOn(node));
  const isDown = ownHealth(own).state === 'critical';
  return (
    <div class={styles.page}>
      {isDown && <HowKnown name={node.Node} />}
      <section>
        <h2>{isDown ? 'What ran here' : 'What runs here'}</h2>
        {instances.length === 0 ? (
          <Empty>
            <p>No service that you may see is registered on this node.</p>
          </Empty>
        ) : (
          <InstancesHere instances={instances} />
        )}
      </section>
      {settings.tenants && <OtherNamespaces node={node.Node} />}
      <section>
        <h2>Checks of the node</h2>
        {own.length === 0 && (
          <Empty>
            <p>It has no checks of its own, so it always counts as passing.</p>
          </Empty>
        )}
        {own.map((check) => (
          <CheckView key={check.CheckID} check={check} isAtNode />
        ))}
      </section>
    </div>
  );
}
