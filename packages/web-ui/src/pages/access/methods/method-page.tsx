import { Button } from '../../../parts/button';
import { missing } from '../../../live/permissions';
import { Choices } from '../../../parts/choices';
import { Field } from '../../../parts/field';
import { Select } from '../../../parts/select';
import { ask } from '../../../shell/question';
import { datacenter, go } from '../../../shell/router';
import styles from '../access.module.css';
import type { Draft } from '../draft';
import { Count, TokenCount } from '../holders';
import { pageOf } from '../kind';
import { ObjectPage } from '../object-page';
import { BindingRules, useRules } from './binding-rules';
import { ConfigEditor } from './config-editor';
import { configFor, METHOD, TYPES, type AuthMethod } from './method';

export const MethodPage = ({ id }: { readonly id: string }) => (
  <ObjectPage
    kind={METHOD}
    id={id}
    actions={(method) => <MethodActions method={method} />}
    fields={(draft) => <MethodFields draft={draft} />}
    more={({ Name }) => <BindingRules method={Name} />}
  />
);

function MethodFields({ draft }: { readonly draft: Draft<AuthMethod> }) {
  const { value, change, base } = draft;
  const isNew = base.ModifyIndex === 0;
  return (
    <>
      <div class={styles.pair}>
        {isNew && <Field label="Name" value={value.Name} onInput={(Name) => change({ Name })} isRequired />}
        <Select
          label="Type"
          value={value.Type}
          options={TYPES}
          onChange={(Type) => change({ Type, Config: configFor(Type), invalid: undefined })}
          isOff={!isNew && 'The type of a method cannot be changed.'}
        />
        <Field
          label="Display name"
          value={value.DisplayName ?? ''}
          onInput={(DisplayName) => change({ DisplayName })}
        />
        <Field label="Description" value={value.Description ?? ''} onInput={(Description) => change({ Description })} />
        <Field
          label="Tokens expire after"
          placeholder="12h; empty: never"
          value={value.MaxTokenTTL ?? ''}
          onInput={(text) => change({ MaxTokenTTL: text || undefined })}
        />
      </div>
      <div>
        <Choices
          label="Tokens are valid in"
          value={value.TokenLocality === 'global' ? 'global' : 'local'}
          onChange={(TokenLocality) => change({ TokenLocality })}
          choices={[
            { value: 'local', title: `Tokens for ${datacenter.value}` },
            { value: 'global', title: 'Tokens for all datacenters' },
          ]}
        />
      </div>
      <ConfigEditor key={value.Type} draft={draft} />
    </>
  );
}

const RuleCount = ({ method }: { readonly method: string }) => <Count of={useRules(method)} />;

function MethodActions({ method }: { readonly method: AuthMethod }) {
  const { Name } = method;
  const remove = (): void =>
    ask({
      title: `Delete the auth method ${Name}?`,
      text: 'Its binding rules and the tokens of its logins are deleted with it.',
      facts: [
        ['Tokens', <TokenCount filter={{ authmethod: Name }} />],
        ['Binding rules', <RuleCount method={Name} />],
      ],
      commands: () => [{ name: 'acl auth-method delete', flags: { name: Name } }],
      verb: 'Delete',
      act: async () => {
        await METHOD.remove(method);
        go(pageOf(METHOD), 'replace');
        return `Auth method ${Name} deleted`;
      },
    });
  return <Button look="bare" icon="trash" label={`Delete ${Name}`} onClick={remove} isOff={missing('acl', 'write')} />;
}
