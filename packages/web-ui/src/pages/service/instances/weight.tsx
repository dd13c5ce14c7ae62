import { signal, type Signal } from '@preact/signals';
import type { CommandLine } from '../../../parts/command-line';
import { Field } from '../../../parts/field';
import { overrideWriter } from '../../../parts/override-writes';
import { whenRead } from '../../../parts/overrides';
import { ask } from '../../../shell/question';
import { instanceKey, instanceName, percent, stateOf, totalWeight, weightOf, type Instance } from '../instance';
import { subjectOf } from './overrides';

const WEIGHT_MAX = 65_535;

/** Empty: the one that is registered. */
function weightIn(text: string): number | null | undefined {
  if (text.trim() === '') return null;
  const weight = Number(text);
  return Number.isInteger(weight) && weight >= 1 && weight <= WEIGHT_MAX ? weight : undefined;
}

export function askWeight(instance: Instance, all: readonly Instance[]): void {
  const text = signal(String(instance.Service.Weights.Passing));
  const name = instanceName(instance);
  whenRead(overrideWriter([subjectOf(instance)]), (write) =>
    ask({
      title: `Weight of ${name}`,
      text: 'Clients send more requests to instances with a higher weight, if they use the weights in DNS (SRV) or HTTP.',
      children: <WeightField text={text} instance={instance} all={all} />,
      commands: () => [weightCommand(instance, text.value.trim())],
      verb: 'Set weight',
      act: async () => {
        const weight = weightIn(text.value);
        if (weight === undefined) throw new Error(`The weight must be a whole number from 1 to ${WEIGHT_MAX}.`);
        await write({ Weight: weight });
        return weight === null ? `${name} has its registered weight` : `${name} has weight ${weight}`;
      },
    }),
  );
}

function weightCommand(instance: Instance, text: string): CommandLine {
  const { node, service } = subjectOf(instance);
  return { name: 'catalog weight', flags: { node, service, reset: text === '' }, args: text === '' ? [] : [text] };
}

interface WeightFieldProps {
  readonly text: Signal<string>;
  readonly instance: Instance;
  readonly all: readonly Instance[];
}

/** Says while typing which share the instance will get. */
function WeightField({ text, instance, all }: WeightFieldProps) {
  const weight = weightIn(text.value);
  const now = weightOf(instance);
  const others = totalWeight(all.filter((one) => instanceKey(one) !== instanceKey(instance)));
  const isInUse = stateOf(instance) === 'passing';
  return (
    <>
      <Field
        label="Weight"
        value={text.value}
        onInput={(value) => (text.value = value)}
        placeholder="As registered"
        autofocus
        problem={weight === undefined ? `A whole number from 1 to ${WEIGHT_MAX}` : undefined}
      />
      <dl>
        <div>
          <dt>Current share</dt>
          <dd>{percent(now, others + now)}</dd>
        </div>
        {isInUse && typeof weight === 'number' && (
          <div>
            <dt>New share</dt>
            <dd>{percent(weight, others + weight)}</dd>
          </div>
        )}
      </dl>
    </>
  );
}
