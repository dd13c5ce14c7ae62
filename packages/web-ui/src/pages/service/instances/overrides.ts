import { call } from '../../../api/request';
import { several } from '../../../api/several';
import { counted } from '../../../parts/number';
import { askOverride, type Override, type Subject } from '../../../parts/overrides';
import type { Question } from '../../../shell/question';
import { instanceKey, percent, overrideKindOf, stateOf, totalWeight, weightOf, type Instance } from '../instance';

export const subjectOf = ({ Node, Service }: Instance): Subject => ({ node: Node.Node, service: Service.ID });

export const override = ({ Node, Service }: Instance, body: Override): Promise<unknown> =>
  call('PUT /v1/catalog/instance/{node}/{service}', { node: Node.Node, service: Service.ID }, body);

export const deregister = ({ Node, Service }: Instance): Promise<unknown> =>
  call('PUT /v1/catalog/deregister', { lasting: true }, { Node: Node.Node, ServiceID: Service.ID });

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
    what: instance.Service.ID,
    subjects: [subjectOf(instance)],
    text: 'It gets no new requests from now on. It stays registered, and its open connections and locks stay.',
    facts: leftWithout([instance], all),
    act: (body) => override(instance, body),
  });

/** @param what the instance, or the service if it is about all of them */
export const askMaintenance = (what: string, instances: readonly Instance[], all: readonly Instance[]): void =>
  askOverride('maintenance', {
    what,
    subjects: instances.map(subjectOf),
    text: `${instances.length === 1 ? 'It is' : `All ${counted(instances.length, 'instance')} are`} left out of every response until the maintenance ends.`,
    facts: leftWithout(instances, all),
    act: (body) => several(instances, (one) => override(one, body)),
  });

/** Ends the overrides for the instances. One for a whole node stays: it is about others, too. */
export function askReturnToService(what: string, outOfService: readonly Instance[]): void {
  const passing = outOfService.filter(({ Checks }) =>
    Checks.every((check) => check.Status === 'passing' || overrideKindOf(check)),
  );
  const own = outOfService.filter((one) => one.Checks.some((check) => overrideKindOf(check) && check.ServiceID !== ''));
  const withNode = outOfService.filter((one) =>
    one.Checks.some((check) => overrideKindOf(check) && check.ServiceID === ''),
  );
  const nodes = [...new Set(withNode.map(({ Node }) => Node.Node))];
  askOverride('use', {
    what,
    subjects: own.map(subjectOf),
    facts: [
      ['Passing their checks', `${passing.length} of ${counted(outOfService.length, 'instance')}`],
      ...(nodes.length > 0 ? ([['Nodes that remain out of service', nodes.slice(0, 3).join(', ')]] as const) : []),
    ],
    act: (body) => several(own, (one) => override(one, body)),
    told: nodes.length > 0 ? `${nodes[0]} is still out of service: end that on the node’s page` : undefined,
  });
}

export const askRemoval = (instance: Instance, all: readonly Instance[]): void =>
  askOverride('removal', {
    what: instance.Service.ID,
    subjects: [subjectOf(instance)],
    text: 'It is removed from the catalog with its checks. It comes back when a program registers it again.',
    facts: leftWithout([instance], all).then((left) => [...left, ['Node', instance.Node.Node]]),
    act: () => deregister(instance),
  });

export const isOutOfService = (instance: Instance): boolean => stateOf(instance) === 'maintenance';
