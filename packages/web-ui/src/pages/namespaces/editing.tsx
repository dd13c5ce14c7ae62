import { signal, type Signal } from '@preact/signals';
import { call } from '../../api/request';
import { useAnswer } from '../../live/answers';
import { missing } from '../../live/permissions';
import type { CommandLine } from '../../parts/command-line';
import { NamePicker } from '../../parts/name-picker';
import { TextField } from '../../parts/text-field';
import { settings } from '../../settings';
import { ask } from '../../shell/question';
import { DEFAULT_NAME } from '../../shell/tenant';
import type { Namespace } from './namespace';
import { indexOfSeen } from './seen-index';
import styles from './namespaces.module.css';
import { LIMIT_FLAGS, LIMIT_TITLES, limitFrom, LIMITS, typedLimit, type Limit, type Quota } from './quota';

interface Draft {
  readonly name: Signal<string>;
  readonly description: Signal<string>;
  readonly policies: Signal<readonly string[]>;
  readonly roles: Signal<readonly string[]>;
  readonly limits: Readonly<Record<Limit, Signal<string>>>;
}

const namesOf = (links: readonly { readonly Name?: string }[] | null | undefined): readonly string[] =>
  (links ?? []).map(({ Name = '' }) => Name);

const draftOf = (namespace?: Namespace): Draft => ({
  name: signal(namespace?.Name ?? ''),
  description: signal(namespace?.Description ?? ''),
  policies: signal(namesOf(namespace?.ACLs?.PolicyDefaults)),
  roles: signal(namesOf(namespace?.ACLs?.RoleDefaults)),
  limits: Object.fromEntries(
    LIMITS.map((limit) => [limit, signal(typedLimit(limit, namespace?.Quota?.[limit]))]),
  ) as Draft['limits'],
});

export function askToCreate(): void {
  const draft = draftOf();
  ask({
    title: 'New namespace',
    children: <Fields draft={draft} isNew />,
    commands: () => [commandOf('namespace create', draft)],
    verb: 'Create',
    act: async () => {
      const body = bodyOf(draft);
      if (body.Name === '') throw new Error('Enter the name of the namespace.');
      const { Name } = await call('PUT /v1/namespace', { cas: 0 }, body);
      return `The namespace ${Name} was created`;
    },
  });
}

export function askToEdit(before: Namespace): void {
  const draft = draftOf(before);
  const name = before.Name;
  ask({
    title: `Edit ${name}`,
    children: <Fields draft={draft} isNew={false} />,
    commands: () => [commandOf('namespace update', draft, before)],
    verb: 'Save',
    act: async () => {
      const body = bodyOf(draft, before);
      await call('PUT /v1/namespace/{name}', { name, cas: await indexOfSeen(before) }, body);
      return `The namespace ${name} was saved`;
    },
  });
}

/** Only operators may send a quota, so the body has one only if it was changed. */
function bodyOf({ name, description, policies, roles, limits }: Draft, before?: Namespace) {
  const quota: Quota = Object.fromEntries(LIMITS.map((limit) => [limit, limitFrom(limit, limits[limit].value)]));
  const isQuotaChanged = LIMITS.some((limit) => quota[limit] !== (before?.Quota?.[limit] ?? 0));
  const [PolicyDefaults, RoleDefaults] = [policies, roles].map(({ value }) => value.map((Name) => ({ Name })));
  const hasDefaults = policies.value.length + roles.value.length > 0 || Boolean(before?.ACLs);
  return {
    Name: name.value.trim(),
    Description: description.value,
    ...(before?.Meta && { Meta: before.Meta }),
    ...(hasDefaults && { ACLs: { PolicyDefaults, RoleDefaults } }),
    ...(isQuotaChanged && { Quota: quota }),
  };
}

function commandOf(name: string, draft: Draft, before?: Namespace): CommandLine {
  const limitOf = (limit: Limit): string =>
    draft.limits[limit].value.replace(/\s/g, '') || (before?.Quota?.[limit] ? '0' : '');
  const flags = {
    name: draft.name.value.trim(),
    description: draft.description.value,
    'default-policy-name': draft.policies.value,
    'default-role-name': draft.roles.value,
    ...Object.fromEntries(LIMITS.map((limit) => [LIMIT_FLAGS[limit], limitOf(limit)])),
  };
  return { name, flags };
}

function Fields({ draft, isNew }: { readonly draft: Draft; readonly isNew: boolean }) {
  const isOff = missing('operator', 'write');
  return (
    <>
      {isNew && <TextField label="Name" text={draft.name} placeholder="Letters, digits and hyphens" autofocus />}
      <TextField label="Description" text={draft.description} autofocus={!isNew} />
      {settings.acls && <Defaults draft={draft} />}
      <fieldset class={styles.limits} disabled={Boolean(isOff)} title={isOff || undefined}>
        <legend>Quota</legend>
        {LIMITS.map((limit) => (
          <TextField key={limit} label={LIMIT_TITLES[limit]} text={draft.limits[limit]} placeholder="No limit" />
        ))}
      </fieldset>
    </>
  );
}

/** The defaults of every namespace are policies and roles of the namespace `default`. */
function Defaults({ draft: { policies, roles } }: { readonly draft: Draft }) {
  const policyNames = namesOf(useAnswer('GET /v1/acl/policies', { ns: DEFAULT_NAME }).value.data);
  const roleNames = namesOf(useAnswer('GET /v1/acl/roles', { ns: DEFAULT_NAME }).value.data);
  return (
    <>
      <NamePicker
        label="Policies for all its tokens"
        chosen={policies.value}
        onChange={(names) => (policies.value = names)}
        names={policyNames}
      />
      <NamePicker
        label="Roles for all its tokens"
        chosen={roles.value}
        onChange={(names) => (roles.value = names)}
        names={roleNames}
      />
    </>
  );
}
