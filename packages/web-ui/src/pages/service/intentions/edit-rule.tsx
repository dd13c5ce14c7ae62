import { signal, type Signal } from '@preact/signals';
import { addressOf } from '../../../api/request';
import { services } from '../../../live/tables';
import { Choices } from '../../../parts/choices';
import type { CallLine, CommandLine } from '../../../parts/command-line';
import { Field } from '../../../parts/field';
import { ask } from '../../../shell/question';
import { nameOf, sidesText, writtenName, type Sides } from './names';
import { PathFields } from './path-rules';
import { NEW_PATH_RULE, pathRuleOf, permissionOf, permissionsOf, type PathRule } from './permission';
import { accessOf, ANY, type Access, type Rule } from './rule';
import { parametersOf, putRule, type RuleContent } from './write-rule';

interface Draft {
  readonly source: Signal<string>;
  readonly destination: Signal<string>;
  readonly action: Signal<Access>;
  readonly paths: Signal<readonly PathRule[]>;
  readonly description: Signal<string>;
}

interface Asked {
  /** Undefined: the user names it. */
  readonly destination?: string;
  readonly rule?: Rule;
}

/** A new rule, or another action, other paths or another description for one that there is. */
export function askToEdit({ destination, rule }: Asked): void {
  const draft: Draft = {
    source: signal(rule?.SourceName ?? ''),
    destination: signal(destination ?? ''),
    action: signal(rule ? accessOf(rule) : 'allow'),
    paths: signal(rule?.Permissions?.length ? permissionsOf(rule).map(pathRuleOf) : [NEW_PATH_RULE]),
    description: signal(rule?.Description ?? ''),
  };
  ask({
    title: titleOf({ destination, rule }),
    text: 'An intention that names both services takes precedence over one for any service.',
    children: <DraftFields draft={draft} isNew={rule === undefined} hasDestination={destination !== undefined} />,
    commands: () => [commandOf(draft, rule)],
    verb: 'Save',
    act: () => save(draft, rule),
  });
}

function titleOf({ destination, rule }: Asked): string {
  if (rule) return sidesText(rule);
  return destination === undefined ? 'New intention' : `New intention for calls to ${nameOf(destination)}`;
}

const sidesOf = ({ source, destination }: Draft): Sides => ({
  SourceName: writtenName(source.value),
  DestinationName: writtenName(destination.value),
});

const contentOf = ({ action, paths, description }: Draft): RuleContent => ({
  Description: description.value,
  ...(action.value === 'some' ? { Permissions: paths.value.map(permissionOf) } : { Action: action.value }),
});

function commandOf(draft: Draft, seen: Rule | undefined): CommandLine | CallLine {
  const sides = parametersOf(sidesOf(draft));
  if (draft.action.value === 'some')
    return { ...addressOf('PUT /v1/connect/intentions/exact', sides), body: contentOf(draft) };
  const flags = { [draft.action.value]: true, replace: seen !== undefined };
  return { name: 'intention create', flags, args: [sides.source, sides.destination] };
}

const OUTCOMES = { allow: 'allowed', deny: 'denied', some: 'decided for each request' } as const;

async function save(draft: Draft, seen: Rule | undefined): Promise<string> {
  const sides = seen ?? sidesOf(draft);
  if (sides.SourceName === '') throw new Error('Name the service that calls, or * for any.');
  if (sides.DestinationName === '') throw new Error('Name the service that is called, or * for any.');
  await putRule(sides, contentOf(draft), seen);
  return `${sidesText(sides)}: ${OUTCOMES[draft.action.value]}`;
}

interface DraftFieldsProps {
  readonly draft: Draft;
  readonly isNew: boolean;
  readonly hasDestination: boolean;
}

const DraftFields = ({
  draft: { source, destination, action, paths, description },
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
          { value: 'some', title: 'By HTTP path' },
        ]}
      />
    </div>
    {action.value === 'some' && <PathFields rules={paths} />}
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
    placeholder={`Name of a service, or ${ANY} for ${nameOf(ANY)}`}
    suggestions={services.all().map(({ Name }) => Name)}
    isRequired
    autofocus={autofocus}
  />
);
