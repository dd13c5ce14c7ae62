import { signal, type Signal } from '@preact/signals';
import { conflict, problemOf } from '../../../api/problem';
import { call } from '../../../api/request';
import { services } from '../../../live/tables';
import { Choices } from '../../../parts/choices';
import { Field } from '../../../parts/field';
import { ask } from '../../../shell/question';
import { accessOf, ANY, nameOf, type Rule } from './rule';

interface Draft {
  readonly source: Signal<string>;
  readonly destination: Signal<string>;
  readonly action: Signal<'allow' | 'deny'>;
  readonly description: Signal<string>;
}

interface Asked {
  /** Undefined: the user names it. */
  readonly destination?: string;
  readonly rule?: Rule;
}

/** A new rule, or another action or description for one that there is. */
export function askToEdit({ destination, rule }: Asked): void {
  const draft: Draft = {
    source: signal(rule?.SourceName ?? ''),
    destination: signal(destination ?? ''),
    action: signal(rule && accessOf(rule) === 'deny' ? 'deny' : 'allow'),
    description: signal(rule?.Description ?? ''),
  };
  ask({
    title: titleOf({ destination, rule }),
    text: 'An intention that names both services takes precedence over one for any service.',
    children: <DraftFields draft={draft} isNew={rule === undefined} hasDestination={destination !== undefined} />,
    commands: () => [
      {
        name: 'intention create',
        flags: { [draft.action.value]: true, replace: rule !== undefined },
        args: [draft.source.value.trim(), draft.destination.value.trim()],
      },
    ],
    verb: 'Save',
    act: () => save(draft, rule === undefined),
  });
}

function titleOf({ destination, rule }: Asked): string {
  if (rule) return `${nameOf(rule.SourceName)} → ${nameOf(rule.DestinationName)}`;
  return destination === undefined ? 'New intention' : `New intention for calls to ${destination}`;
}

async function save(draft: Draft, isNew: boolean): Promise<string> {
  const [source, destination] = [draft.source.value.trim(), draft.destination.value.trim()];
  if (source === '') throw new Error('Name the service that calls, or * for any.');
  if (destination === '') throw new Error('Name the service that is called, or * for any.');
  if (isNew && (await exists({ source, destination })))
    throw conflict(`There is already an intention ${nameOf(source)} → ${nameOf(destination)}. Edit it instead`);
  const [Action, Description] = [draft.action.value, draft.description.value];
  await call('PUT /v1/connect/intentions/exact', { source, destination }, { Action, Description });
  return `${nameOf(source)} → ${nameOf(destination)}: ${Action === 'allow' ? 'allowed' : 'denied'}`;
}

async function exists(names: { readonly source: string; readonly destination: string }): Promise<boolean> {
  try {
    await call('GET /v1/connect/intentions/exact', names);
    return true;
  } catch (error) {
    if (problemOf(error).kind === 'missing') return false;
    throw error;
  }
}

interface DraftFieldsProps {
  readonly draft: Draft;
  readonly isNew: boolean;
  readonly hasDestination: boolean;
}

const DraftFields = ({
  draft: { source, destination, action, description },
  isNew,
  hasDestination,
}: DraftFieldsProps) => (
  <>
    {isNew && <ServiceField label="From" name={source} autofocus />}
    {!hasDestination && <ServiceField label="To" name={destination} />}
    <div>
      <Choices
        label="Action"
        value={action.value}
        onChange={(value) => (action.value = value)}
        choices={[
          { value: 'allow', title: 'Allow' },
          { value: 'deny', title: 'Deny' },
        ]}
      />
    </div>
    <Field label="Description" value={description.value} onInput={(text) => (description.value = text)} />
  </>
);

interface ServiceFieldProps {
  readonly label: string;
  readonly name: Signal<string>;
  readonly autofocus?: boolean;
}

const ServiceField = ({ label, name, autofocus }: ServiceFieldProps) => (
  <Field
    label={label}
    value={name.value}
    onInput={(text) => (name.value = text)}
    placeholder={`Name of a service, or ${ANY} for any`}
    suggestions={services.all().map(({ Name }) => Name)}
    isRequired
    autofocus={autofocus}
  />
);
