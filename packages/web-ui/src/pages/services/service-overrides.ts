import { call } from '../../api/request';
import { several } from '../../api/several';
import { counted } from '../../parts/number';
import { askOverride, type AskForAll, type Override } from '../../parts/overrides';
import type { Instance } from '../service/instance';
import { deregister, isOutOfService, override, subjectOf } from '../service/instances/overrides';

export const askMaintenance: AskForAll = (names, onDone) =>
  askOverride('maintenance', {
    text: 'No instance is in any response until the maintenance ends.',
    ...forEach(instancesOf(names), override),
    ...{ what: titleOf(names), onDone },
  });

export const askReturnToService: AskForAll = (names, onDone) => {
  const outOfService = instancesOf(names).then((instances) => instances.filter(isOutOfService));
  askOverride('use', { ...forEach(outOfService, override), what: titleOf(names), onDone });
};

export const askRemoval: AskForAll = (names, onDone) =>
  askOverride('removal', {
    text: 'All instances are removed from the catalog with their checks. They come back when a program registers them again.',
    ...forEach(instancesOf(names), deregister),
    ...{ what: titleOf(names), onDone },
  });

const titleOf = (names: readonly string[]): string =>
  names.length === 1 ? names[0]! : counted(names.length, 'service');

const instancesOf = async (names: readonly string[]): Promise<readonly Instance[]> =>
  (await several(names, (name) => call('GET /v1/health/service/{service}', { service: name }))).flat();

/** The question says how many instances there are; `act` is for each of them. */
const forEach = (
  found: Promise<readonly Instance[]>,
  act: (instance: Instance, body: Override) => Promise<unknown>,
) => ({
  facts: found.then((instances) => [['Instances', placesOf(instances)]] as const),
  subjects: found.then((instances) => instances.map(subjectOf)),
  act: async (body: Override) => several(await found, (one) => act(one, body)),
});

const placesOf = (instances: readonly Instance[]): string =>
  `${instances.length} on ${counted(new Set(instances.map(({ Node }) => Node.Node)).size, 'node')}`;
