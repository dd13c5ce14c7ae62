import { signal, type Signal } from '@preact/signals';
import { call, type RowOf } from '../../../api/request';
import type { CommandLine } from '../../../parts/command-line';
import { Field } from '../../../parts/field';
import { Select } from '../../../parts/select';
import { ask } from '../../../shell/question';

/** `Selector` is about the identity: `"admins" in list.groups`. Empty: everybody. */
export type BindingRule = Omit<RowOf<'GET /v1/acl/binding-rules'>, 'CreateIndex'>;

const TYPES = [
  ['role', 'Role'],
  ['policy', 'Policy'],
  ['service', 'Service identity'],
  ['node', 'Node identity'],
  ['templated-policy', 'Templated policy'],
] as const;

export function askRule(method: string, rule?: BindingRule): void {
  const draft = signal<BindingRule>(
    rule ?? {
      ...{ ID: '', Description: '', AuthMethod: method, ModifyIndex: 0 },
      Selector: '',
      BindType: 'role',
      BindName: '',
    },
  );
  ask({
    title: rule ? 'Edit binding rule' : 'New binding rule',
    children: <RuleFields draft={draft} />,
    commands: () => [commandFor(draft.value)],
    verb: rule ? 'Save' : 'Create',
    act: async () => {
      const { ID, ModifyIndex, AuthMethod, Description, Selector, BindType, BindName, BindVars } = draft.value;
      const hasVariables = BindType === 'templated-policy' && BindVars?.name;
      const body = { AuthMethod, Description, Selector, BindType, BindName, ...(hasVariables && { BindVars }) };
      if (ID === '') await call('PUT /v1/acl/binding-rule', {}, body);
      else await call('PUT /v1/acl/binding-rule/{id}', { id: ID, cas: ModifyIndex }, body);
      return 'Binding rule saved';
    },
  });
}

const commandFor = ({
  ID,
  Description,
  AuthMethod,
  Selector,
  BindType,
  BindName,
  BindVars,
}: BindingRule): CommandLine => ({
  name: `acl binding-rule ${ID === '' ? 'create' : 'update'}`,
  flags: {
    ...(ID === '' ? { method: AuthMethod } : { id: ID }),
    ...{ 'bind-type': BindType, 'bind-name': BindName, selector: Selector, description: Description },
    'bind-vars': BindType === 'templated-policy' && BindVars?.name ? `name=${BindVars.name}` : undefined,
  },
});

function RuleFields({ draft }: { readonly draft: Signal<BindingRule> }) {
  const { Selector, BindType, BindName, BindVars, Description } = draft.value;
  const change = (part: Partial<BindingRule>): void => void (draft.value = { ...draft.value, ...part });
  return (
    <>
      <Field
        label="Selector"
        placeholder='"admins" in list.groups; empty: everybody'
        value={Selector}
        onInput={(text) => change({ Selector: text })}
        autofocus
      />
      <Select label="Grants" value={BindType} options={TYPES} onChange={(text) => change({ BindType: text })} />
      <Field label="Name" value={BindName} onInput={(text) => change({ BindName: text })} isRequired />
      {BindType === 'templated-policy' && (
        <Field
          label="Name in the template"
          value={BindVars?.name ?? ''}
          onInput={(name) => change({ BindVars: { name } })}
        />
      )}
      <Field label="Description" value={Description} onInput={(text) => change({ Description: text })} />
    </>
  );
}

export const askRemoval = ({ ID, ModifyIndex, BindType, BindName }: BindingRule): void =>
  ask({
    title: 'Delete this binding rule?',
    text: `New logins no longer get the ${BindType} ${BindName}. Tokens that exist keep it until they expire.`,
    commands: () => [{ name: 'acl binding-rule delete', flags: { id: ID } }],
    verb: 'Delete',
    act: async () => {
      await call('DELETE /v1/acl/binding-rule/{id}', { id: ID, cas: ModifyIndex });
      return 'Binding rule deleted';
    },
  });
