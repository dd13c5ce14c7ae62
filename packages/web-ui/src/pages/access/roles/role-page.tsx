import { useAnswer } from '../../../live/answers';
import { missing } from '../../../live/permissions';
import { Button, ButtonLink } from '../../../parts/button';
import { Field } from '../../../parts/field';
import { count } from '../../../parts/number';
import { Section } from '../../../parts/section';
import { ask } from '../../../shell/question';
import { go, href } from '../../../shell/router';
import styles from '../access.module.css';
import { Grants } from '../grants';
import { NEW, pageOf } from '../kind';
import { LinkList } from '../link-list';
import { ObjectPage } from '../object-page';
import { tokenName, type Role, type Token } from '../objects';
import { TOKEN } from '../tokens/token-kind';
import { ROLE } from './role-kind';

export const RolePage = ({ id }: { readonly id: string }) => (
  <ObjectPage
    kind={ROLE}
    id={id}
    actions={(role) => <RoleMenu role={role} />}
    fields={({ value, change }) => (
      <>
        <div class={styles.pair}>
          <Field label="Name" value={value.Name} onInput={(Name) => change({ Name })} isRequired />
          <Field label="Description" value={value.Description} onInput={(Description) => change({ Description })} />
        </div>
        <Grants value={value} change={change} />
      </>
    )}
    aside={({ value }) => value.ID !== '' && <RoleUsers role={value} />}
  />
);

const useTokensOf = ({ ID }: Role): readonly Token[] =>
  useAnswer('GET /v1/acl/tokens', { role: ID }, { everyMs: 10_000 }).value.data ?? [];

function RoleUsers({ role }: { readonly role: Role }) {
  const tokens = useTokensOf(role);
  return (
    <Section title="Used by">
      <LinkList
        links={tokens.map((token) => [tokenName(token), pageOf(TOKEN, token.AccessorID)])}
        none="No token has this role."
      />
    </Section>
  );
}

function RoleMenu({ role }: { readonly role: Role }) {
  const tokens = useTokensOf(role);
  const remove = (): void =>
    ask({
      title: `Delete the role ${role.Name}?`,
      text: 'Tokens immediately lose its permissions.',
      facts: [['Tokens that have it', count(tokens.length)]],
      commands: () => [{ name: 'acl role delete', flags: { name: role.Name } }],
      verb: 'Delete',
      act: async () => {
        await ROLE.remove(role.ID);
        go(pageOf(ROLE), 'replace');
        return `Role ${role.Name} deleted`;
      },
    });
  return (
    <>
      <ButtonLink to={`${href('access', ROLE.place, NEW)}?from=${encodeURIComponent(role.ID)}`}>Clone</ButtonLink>
      <Button look="bare" icon="trash" label={`Delete ${role.Name}`} onClick={remove} isOff={missing('acl', 'write')} />
    </>
  );
}
