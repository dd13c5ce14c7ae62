import { useAnswer } from '../../../live/answers';
import { Section } from '../../../parts/section';
import { RARELY, useRolesWith } from '../holders';
import { LinkList } from '../link-list';
import { pageOf } from '../kind';
import { tokenName, type Policy } from '../objects';
import { ROLE } from '../roles/role-kind';
import { TOKEN } from '../tokens/token-kind';

/** Who gets rights from a policy. */
export function PolicyUsers({ policy }: { readonly policy: Policy }) {
  const { data: roles } = useRolesWith(policy);
  const { data: tokens } = useAnswer('GET /v1/acl/tokens', { policy: policy.ID }, RARELY).value;
  if (!roles || !tokens) return null;
  return (
    <Section title="Used by">
      <LinkList
        links={[
          ...roles.map(({ ID, Name }) => [`role ${Name}`, pageOf(ROLE, ID)] as const),
          ...tokens.map((token) => [tokenName(token), pageOf(TOKEN, token.AccessorID)] as const),
        ]}
        none="No token and no role has this policy."
      />
    </Section>
  );
}
