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
    text: 'Yours is the second token: the change is in your name, too.',
    done: 'Approved',
  },
  release: {
    title: 'Give all clients the new value of',
    verb: 'Give it to all',
    text: '',
    done: 'All clients have it',
  },
  takeBack: {
    title: 'Take back the new value of',
    verb: 'Take it back',
    text: 'Clients that have it get the value of all others.',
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
