import { call } from '../../api/request';
import { several } from '../../api/several';
import { counted } from '../../parts/number';
import { askOverride, whenRead, type AskForAll, type OverrideRequest } from '../../parts/overrides';
import type { Instance } from '../service/instance';
import { isOutOfService, subjectOf } from '../service/instances/overrides';
import { remover } from '../service/instances/removal';
import { askReturnToService as askForInstances } from '../service/instances/return-to-service';

export const askMaintenance: AskForAll = (names, onDone) =>
  whenRead(instancesOf(names), (instances) =>
    askOverride('maintenance', {
      ...{ ...about(names, instances), onDone },
      text: 'No instance is in any response until the maintenance ends.',
    }),
  );

export const askReturnToService: AskForAll = (names, onDone) =>
  whenRead(instancesOf(names), (instances) =>
    askForInstances(titleOf(names), instances.filter(isOutOfService), onDone),
  );

export const askRemoval: AskForAll = (names, onDone) =>
  whenRead(instancesOf(names), (instances) =>
    askOverride('removal', {
      ...{ ...about(names, instances), act: remover(instances), onDone },
      text: 'All instances are removed from the catalog with their checks. They come back when a program registers them again.',
    }),
  );

const titleOf = (names: readonly string[]): string =>
  names.length === 1 ? names[0]! : counted(names.length, 'service');

const instancesOf = async (names: readonly string[]): Promise<readonly Instance[]> =>
  (await several(names, (name) => call('GET /v1/health/service/{service}', { service: name }))).flat();

/** The question says how many instances there are. */
const about = (names: readonly string[], instances: readonly Instance[]): OverrideRequest => ({
  what: titleOf(names),
  facts: [['Instances', placesOf(instances)]],
  subjects: instances.map(subjectOf),
});

const placesOf = (instances: readonly Instance[]): string =>
  `${instances.length} on ${counted(new Set(instances.map(({ Node }) => Node.Node)).size, 'node')}`;
