import { missing } from '../../../live/permissions';
import { Button, ButtonLink } from '../../../parts/button';
import { ask } from '../../../shell/question';
import { go, href } from '../../../shell/router';
import { defaultsFact, PolicyTokenCount, RoleCount } from '../holders';
import { NEW, pageOf } from '../kind';
import { isBuiltin, type Policy } from '../objects';
import { POLICY } from './policy-kind';

export function PolicyMenu({ policy }: { readonly policy: Policy }) {
  const remove = (): void =>
    ask({
      title: `Delete the policy ${policy.Name}?`,
      text: 'Roles and tokens immediately lose its permissions.',
      facts: [
        ['Roles that have it', <RoleCount policy={policy} />],
        ['Tokens that have it, also through a role', <PolicyTokenCount policy={policy} />],
        ...defaultsFact(policy),
      ],
      commands: () => [{ name: 'acl policy delete', flags: { name: policy.Name } }],
      verb: 'Delete',
      act: async () => {
        await POLICY.remove(policy);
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
