import { signal } from '@preact/signals';
import { conflict } from '../../api/problem';
import { call } from '../../api/request';
import { several } from '../../api/several';
import { counted } from '../../parts/number';
import { ReasonField } from '../../parts/text-field';
import { ask } from '../../shell/question';
import { ChangeDiff } from './change-diff';
import type { Change } from './use-changes';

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
type Step = Exclude<StepName, 'takeBack'>;

const FOR_CANARIES = 'A canary value reaches only the canaries, until somebody releases it.';

function textOf(changes: readonly Change[], name: StepName): string {
  const rollouts = name === 'approve' ? changes.filter(({ First }) => First !== null).length : 0;
  if (rollouts === 0) return STEPS[name].text;
  const start = rollouts === changes.length ? 'The history records you as the approver.' : STEPS.approve.text;
  return `${start} ${FOR_CANARIES}`;
}

/** Returns what the user has to know beyond the success. */
async function send({ Key: key, ID: id }: Change, step: Step, message: string): Promise<readonly string[]> {
  if (step === 'withdraw') {
    if (await call('PUT /v1/key-change/withdraw/{key}', { key, id, message })) return [];
    throw conflict(`The change of ${key} is already over: somebody has carried it out or withdrawn it`);
  }
  const { State, Warnings = [] } = await call(`PUT /v1/key-change/${step}/{key}`, { key, id, message });
  return State === 'staged' ? ['The canary rollout has started', ...Warnings] : Warnings;
}

/** The dialog shows the changes that it names in its requests, so one that replaces them meanwhile is not touched. */
export function askStep(changes: readonly Change[], name: StepName): void {
  const { title, verb, done } = STEPS[name];
  const step = name === 'takeBack' ? 'withdraw' : name;
  const writesValue = step !== 'withdraw';
  const reason = signal('');
  const isOne = changes.length === 1;
  ask({
    title: `${title} ${isOne ? changes[0]!.Key : counted(changes.length, 'key')}?`,
    text: textOf(changes, name),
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
        flags: { id: ID, message: reason.value.trim() },
        args: [Key],
      })),
    verb,
    async act() {
      const notes = await several(changes, (change) => send(change, step, reason.value.trim()));
      return [done, ...new Set(notes.flat())].join('. ');
    },
  });
}
