import { useAnswer } from '../../../live/answers';
import { missing } from '../../../live/permissions';
import { Button, ButtonLink } from '../../../parts/button';
import { Field } from '../../../parts/field';
import { Section } from '../../../parts/section';
import { ask } from '../../../shell/question';
import { go, href } from '../../../shell/router';
import styles from '../access.module.css';
import { Grants } from '../grants';
import { defaultsFact, RARELY, TokenCount } from '../holders';
import { NEW, pageOf } from '../kind';
import { LinkList } from '../link-list';
import { ObjectPage } from '../object-page';
import { tokenName, type Role } from '../objects';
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

function RoleUsers({ role }: { readonly role: Role }) {
  const { data: tokens } = useAnswer('GET /v1/acl/tokens', { role: role.ID }, RARELY).value;
  if (!tokens) return null;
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
  const remove = (): void =>
    ask({
      title: `Delete the role ${role.Name}?`,
      text: 'Tokens immediately lose its permissions.',
      facts: [['Tokens that have it', <TokenCount filter={{ role: role.ID }} />], ...defaultsFact(role)],
      commands: () => [{ name: 'acl role delete', flags: { name: role.Name } }],
      verb: 'Delete',
      act: async () => {
        await ROLE.remove(role);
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
