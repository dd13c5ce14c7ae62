import { call } from '../../../api/request';
import { several } from '../../../api/several';
import { services } from '../../../live/tables';
import { counted } from '../../../parts/number';
import type { Question } from '../../../shell/question';
import { restWithout } from '../on-node';

/** Longer lists are cut. */
const NAMES_MAX = 5;

/** What the datacenter loses with the instances of some nodes. */
export async function consequencesOf(names: readonly string[]): Promise<NonNullable<Question['facts']>> {
  const answers = await several(names, (name) => call('GET /v1/internal/ui/node/{node}', { node: name }));
  // A node that is gone meanwhile has nothing on it.
  const found = answers.filter(Boolean);
  const rest = restWithout(found, (name) => services.get(name)?.peek().Instances?.Passing ?? 0);
  const lost = rest.filter(({ isLost }) => isLost).map(({ service }) => service);
  const instances = found.reduce((sum, { Services }) => sum + (Services?.length ?? 0), 0);
  return [
    ['Affected', `${counted(instances, 'instance')} of ${counted(rest.length, 'service')}`],
    ['Services left without a passing instance', lost.length === 0 ? 'none' : shortened(lost)],
  ];
}

const shortened = (names: readonly string[]): string =>
  names.length <= NAMES_MAX
    ? names.join(', ')
    : `${names.slice(0, NAMES_MAX).join(', ')} and ${names.length - NAMES_MAX} more`;

/** Locks that are released when their sessions end. Undefined if the token may not know them. */
export async function locksOf(names: readonly string[]): Promise<number | undefined> {
  const answers = several(names, (name) => call('GET /v1/session/locks/{node}', { node: name }));
  return answers.then(
    (all) => all.reduce((sum, { Locks }) => sum + Locks.length, 0),
    () => undefined,
  );
}
