import { Menu } from '../../../parts/menu';
import { whyOff } from '../../../parts/overrides';
import { instanceName, type Instance } from '../instance';
import { askDrain, askMaintenance, askRemoval, isOutOfService } from './overrides';
import { askReturnToService } from './return-to-service';
import { askWeight } from './weight';

interface InstanceProps {
  readonly instance: Instance;
  /** Of the service: questions say what is left. */
  readonly all: readonly Instance[];
}

/** What can be done with an instance, at whichever agent it is registered. */
export function InstanceMenu({ instance, all }: InstanceProps) {
  const name = instanceName(instance);
  const reason = whyOff('service', [instance.Service.Service]);
  const items: readonly (readonly [string, () => void])[] = [
    ...(isOutOfService(instance)
      ? ([['Return to service', () => askReturnToService(name, [instance])]] as const)
      : ([
          ['Drain', () => askDrain(instance, all)],
          ['Maintenance', () => askMaintenance(name, [instance], all)],
        ] as const)),
    ['Weight', () => askWeight(instance, all)],
    ['Remove', () => askRemoval(instance, all)],
  ];
  return (
    <Menu icon="more" look="bare" label={`Actions for ${name}`}>
      {items.map(([title, act]) => (
        <button type="button" key={title} disabled={reason !== undefined} title={reason} onClick={act}>
          {title}
        </button>
      ))}
    </Menu>
  );
}
