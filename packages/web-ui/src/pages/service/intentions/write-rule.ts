import { equalsIn, presentIndex } from '../../../api/original';
import { call, type BodyTo } from '../../../api/request';
import type { Sides } from './names';
import type { Rule } from './rule';

export type RuleContent = Pick<BodyTo<'PUT /v1/connect/intentions/exact'>, 'Action' | 'Description' | 'Permissions'>;

export const parametersOf = ({ SourceName, DestinationName }: Sides) => ({
  source: SourceName,
  destination: DestinationName,
});

/** @param seen the rule that was on the screen. Without one, the write fails if there is a rule. */
export async function putRule(sides: Sides, content: RuleContent, seen: Rule | undefined): Promise<void> {
  const cas = seen ? await indexOf(seen) : 0;
  await call('PUT /v1/connect/intentions/exact', { ...parametersOf(sides), cas }, content);
}

export async function deleteRule(seen: Rule): Promise<void> {
  await call('DELETE /v1/connect/intentions/exact', { ...parametersOf(seen), cas: await indexOf(seen) });
}

/** All rules of a destination share one index. A change of another rule is no conflict. */
const indexOf = (seen: Rule): Promise<number> =>
  presentIndex<Rule>({
    noun: 'intention',
    read: (dc) => call('GET /v1/connect/intentions/exact', { ...parametersOf(seen), dc }),
    isSeen: equalsIn(({ Action, Description, Permissions }) => [Action, Description, Permissions], seen),
  });
