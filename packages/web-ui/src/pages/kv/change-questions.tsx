import { signal } from '@preact/signals';
import { call } from '../../api/request';
import { several } from '../../api/several';
import { counted } from '../../parts/number';
import { ReasonField } from '../../parts/text-field';
import { ask } from '../../shell/question';
import { ChangeDiff, type Change } from './change-diff';

export const STEPS = {
  approve: {
    title: 'Approve the change of',
    verb: 'Approve',
    text: 'The change takes effect, and the history records you as its approver.',
    done: 'Approved',
  },
  release: {
    title: 'Release the new value of',
    verb: 'Release to all',
    text: '',
    done: 'Released to all clients',
  },
  takeBack: {
    title: 'Roll back the new value of',
    verb: 'Roll back',
    text: 'The canaries return to the stored value.',
    done: 'All clients have the same value',
  },
  withdraw: { title: 'Withdraw the change of', verb: 'Withdraw', text: '', done: 'Withdrawn' },
} as const;

type StepName = keyof typeof STEPS;

/** The dialog shows the changes that it names in its requests, so a change that replaces one meanwhile is not written. */
export function askStep(changes: readonly Change[], name: StepName): void {
  const { title, verb, text, done } = STEPS[name];
  const step = name === 'takeBack' ? 'withdraw' : name;
  const writesValue = step !== 'withdraw';
  const reason = signal('');
  const isOne = changes.length === 1;
  const send = async ({ Key: key, ID: id }: Change): Promise<readonly string[]> => {
    const message = reason.value.trim();
    if (writesValue) return (await call(`PUT /v1/key-change/${step}/{key}`, { key, id, message })).Warnings ?? [];
    await call('PUT /v1/key-change/withdraw/{key}', { key, message });
    return [];
  };
  ask({
    title: `${title} ${isOne ? changes[0]!.Key : counted(changes.length, 'key')}?`,
    text,
    children: (
      <>
        <ReasonField text={reason} />
        {changes.map((change) => (
          <div key={change.ID}>
            {!isOne && <b>{change.Key}</b>}
            {writesValue && <ChangeDiff change={change} />}
          </div>
        ))}
      </>
    ),
    commands: () =>
      changes.map(({ Key, ID }) => ({
        name: `kv ${step}`,
        flags: { id: writesValue && ID, message: reason.value.trim() },
        args: [Key],
      })),
    verb,
    act: async () => [done, ...new Set((await several(changes, send)).flat())].join('. '),
  });
}
