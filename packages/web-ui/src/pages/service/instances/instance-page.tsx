import { Button } from '../../../parts/button';
import { Health } from '../../../parts/health';
import { whyOff } from '../../../parts/overrides';
import { PageHead } from '../../../parts/page-head';
import { Loading } from '../../../parts/state-view';
import { href } from '../../../shell/router';
import { useShortcuts } from '../../../shell/use-shortcuts';
import { checksText, instanceKey, instanceName, LEASED_NODE, stateOf, type Instance } from '../instance';
import { useInstances } from '../use-instances';
import { CheckList } from './check-list';
import { InstanceFacts } from './instance-facts';
import styles from './instance-page.module.css';
import { askDrain, askMaintenance, askRemoval, isOutOfService } from './overrides';
import { RemovedInstance } from './removed-instance';
import { askReturnToService } from './return-to-service';
import { StateTime } from './state-time';
import { askWeight } from './weight';

interface InstancePageProps {
  readonly service: string;
  readonly node: string;
  readonly id: string;
}

/** `/ui/<dc>/services/<service>/instances/<node>/<id>`. Consul's sections of it, such as `health-checks`, are parts of this page. */
export function InstancePage({ service, node, id }: InstancePageProps) {
  const all = useInstances(service);
  if (!all) return <Loading />;
  const instance = all.find((one) => instanceKey(one) === `${node}/${id}`);
  const trail = [
    ['Services', href('services')],
    [service, href('services', service, 'instances')],
  ] as const;
  if (!instance)
    return (
      <>
        <PageHead title={id} trail={trail} />
        <RemovedInstance service={service} node={node} id={id} />
      </>
    );
  return (
    <>
      <PageHead
        title={id}
        trail={trail}
        sign={<Health state={stateOf(instance)} />}
        note={
          <>
            {node === LEASED_NODE ? (
              'Without an agent'
            ) : (
              <>
                On <a href={href('nodes', node)}>{node}</a>
              </>
            )}
            {' · '}
            {checksText(instance)}
            <StateTime instance={instance} />
            {instance.Service.Protected && ' · responses still include it, because too few others are healthy'}
          </>
        }
      >
        <Actions instance={instance} all={all} />
      </PageHead>
      <div class={styles.page}>
        <CheckList instance={instance} />
        <InstanceFacts instance={instance} />
      </div>
    </>
  );
}

function Actions({ instance, all }: { readonly instance: Instance; readonly all: readonly Instance[] }) {
  const name = instanceName(instance);
  const off = whyOff('service', [instance.Service.Service]);
  const rest = (): void => {
    if (off) return;
    if (isOutOfService(instance)) askReturnToService(name, [instance]);
    else askMaintenance(name, [instance], all);
  };
  useShortcuts([{ keys: 'm', title: 'Maintenance', run: rest }]);
  return (
    <>
      {!isOutOfService(instance) && (
        <Button onClick={() => askDrain(instance, all)} isOff={off}>
          Drain
        </Button>
      )}
      <Button onClick={rest} isOff={off}>
        {isOutOfService(instance) ? 'Return to service' : 'Maintenance'}
      </Button>
      <Button onClick={() => askWeight(instance, all)} isOff={off}>
        Weight {instance.Service.Weights.Passing}
      </Button>
      <Button look="bare" icon="trash" label={`Remove ${name}`} onClick={() => askRemoval(instance, all)} isOff={off} />
    </>
  );
}
