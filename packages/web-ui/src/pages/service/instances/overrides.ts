import { call } from '../../../api/request';
import { counted } from '../../../parts/number';
import type { Subject } from '../../../parts/override-writes';
import { askOverride } from '../../../parts/overrides';
import type { Question } from '../../../shell/question';
import { instanceKey, instanceName, percent, stateOf, totalWeight, weightOf, type Instance } from '../instance';
import { remover } from './removal';

export const subjectOf = ({ Node, Service }: Instance): Subject => ({ node: Node.Node, service: Service.ID });

type Facts = NonNullable<Question['facts']>;

/** The share of instances below which answers keep unhealthy ones, if somebody has set it. */
async function neededBy({ Service }: Instance): Promise<Facts> {
  const name = Service.Proxy?.DestinationServiceName || Service.Service;
  const defaults = call('GET /v1/config/{kind}/{name}', { kind: 'service-defaults', name });
  const share = await defaults.then(({ ProtectionThreshold = 0 }) => Number(ProtectionThreshold)).catch(() => 0);
  return share > 0 ? [['Required by the protection threshold', percent(share, 1)]] : [];
}

/** What is left without some instances, and how many are needed. */
async function leftWithout(gone: readonly Instance[], all: readonly Instance[]): Promise<Facts> {
  const keys = new Set(gone.map(instanceKey));
  const left = all.filter((one) => !keys.has(instanceKey(one)));
  const inUse = (instances: readonly Instance[]): number => instances.filter((one) => weightOf(one) > 0).length;
  return [
    ['Instances left', `${inUse(left)} of ${inUse(all)} in use`],
    ['Capacity left, by weight', percent(totalWeight(left), totalWeight(all))],
    ...(all[0] ? await neededBy(all[0]) : []),
  ];
}

export const askDrain = (instance: Instance, all: readonly Instance[]): void =>
  askOverride('drain', {
    what: instanceName(instance),
    subjects: [subjectOf(instance)],
    text: 'It gets no new requests from now on. It stays registered, and its open connections and locks stay.',
    facts: leftWithout([instance], all),
  });

/** @param what the instance, or the service if it is about all of them */
export const askMaintenance = (what: string, instances: readonly Instance[], all: readonly Instance[]): void =>
  askOverride('maintenance', {
    what,
    subjects: instances.map(subjectOf),
    text: `${instances.length === 1 ? 'It is' : `All ${counted(instances.length, 'instance')} are`} left out of every response until the maintenance ends.`,
    facts: leftWithout(instances, all),
  });

export const askRemoval = (instance: Instance, all: readonly Instance[]): void =>
  askOverride('removal', {
    what: instanceName(instance),
    subjects: [subjectOf(instance)],
    text: 'It is removed from the catalog with its checks. It comes back when a program registers it again.',
    facts: leftWithout([instance], all),
    act: remover([instance]),
  });

export const isOutOfService = (instance: Instance): boolean => stateOf(instance) === 'maintenance';
