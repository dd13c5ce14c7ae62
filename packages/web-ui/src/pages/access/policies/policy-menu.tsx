import { missing } from '../../../live/permissions';
import { Button, ButtonLink } from '../../../parts/button';
import { count } from '../../../parts/number';
import { ask } from '../../../shell/question';
import { go, href } from '../../../shell/router';
import { NEW, pageOf } from '../kind';
import { isBuiltin, type Policy } from '../objects';
import { POLICY } from './policy-kind';
import { usePolicyUsers } from './policy-users';

export function PolicyMenu({ policy }: { readonly policy: Policy }) {
  const { roles, tokens } = usePolicyUsers(policy);
  const remove = (): void =>
    ask({
      title: `Delete the policy ${policy.Name}?`,
      text: 'Roles and tokens immediately lose its permissions.',
      facts: [
        ['Roles that have it', count(roles.length)],
        ['Tokens that have it', count(tokens.length)],
      ],
      commands: () => [{ name: 'acl policy delete', flags: { name: policy.Name } }],
      verb: 'Delete',
      act: async () => {
        await POLICY.remove(policy.ID);
        go(pageOf(POLICY), 'replace');
        return `Policy ${policy.Name} deleted`;
      },
    });
  const off = missing('acl', 'write') || (isBuiltin(policy) && 'Built-in policies cannot be deleted.');
  return (
    <>
      <ButtonLink to={`${href('access', POLICY.place, NEW)}?from=${encodeURIComponent(policy.ID)}`}>Clone</ButtonLink>
      <Button look="bare" icon="trash" label={`Delete ${policy.Name}`} onClick={remove} isOff={off} />
    </>
  );
}
