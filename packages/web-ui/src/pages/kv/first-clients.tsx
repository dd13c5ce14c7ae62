import { signal } from '@preact/signals';
import { TextField } from '../../parts/text-field';
import { ask } from '../../shell/question';
import { draftOf } from './draft';
import { propose, PROPOSED } from './entry';
import type { Editing } from './use-draft';

/** Asks which clients get the typed value before all others. */
export function askFirst(name: string, editing: Editing, message: string): void {
  const [first, span, service] = [signal('10%'), signal('1h'), signal('')];
  const { value, base } = editing.draft;
  const choices = (): readonly string[] => first.value.split(',').map((one) => one.trim());
  ask({
    title: `Who gets the new value of ${name} first?`,
    text: 'All other clients keep the current value until you release the new one. A write to the key ends the rollout.',
    children: (
      <>
        <TextField label="Clients" text={first} placeholder="10%, or a label such as ring=canary" autofocus />
        <TextField label="Roll back after" text={span} placeholder="1h" />
        <TextField label="Or when more instances of this service fail" text={service} placeholder="Optional" />
      </>
    ),
    commands: () => [
      {
        name: 'kv propose',
        flags: {
          first: first.value,
          for: span.value,
          service: service.value || undefined,
          message: message || undefined,
        },
        args: [name, '@value'],
      },
    ],
    verb: 'Start rollout',
    async act() {
      const request = { ...base, value: value ?? '', message: message.trim() };
      const { State, Warnings = [] } = await propose(name, request, {
        first: choices(),
        for: span.value.trim(),
        service: service.value.trim(),
      });
      editing.restart(draftOf(base));
      const started = Warnings.length > 0 ? 'The rollout has started' : 'The canaries have the value';
      return [State === 'waiting' ? PROPOSED : started, ...Warnings].join('. ');
    },
  });
}
