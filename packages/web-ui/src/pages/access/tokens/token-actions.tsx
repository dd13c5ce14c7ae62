import { signal } from '@preact/signals';
import { call } from '../../../api/request';
import { tenantMembers } from '../../../api/tenancy';
import { token as current, useToken as signInWith } from '../../../api/token';
import { missing } from '../../../live/permissions';
import { Button } from '../../../parts/button';
import { Field } from '../../../parts/field';
import { ask } from '../../../shell/question';
import { go } from '../../../shell/router';
import { say } from '../../../shell/toast';
import { pageOf } from '../kind';
import { ANONYMOUS, tokenName, type Token } from '../objects';
import { isHidden } from './token-facts';
import { indexOfToken, TOKEN } from './token-kind';

export function TokenActions({ token }: { readonly token: Token }) {
  const isOwn = token.AccessorID === current.value?.accessor;
  const isAnonymous = token.AccessorID === ANONYMOUS;
  const offUse =
    (isOwn && 'This tab uses it already.') ||
    (isAnonymous && 'Sign out to continue without a token.') ||
    (isHidden(token) && 'Needs acl:write');
  const off = missing('acl', 'write');
  return (
    <>
      <Button onClick={() => use(token)} isOff={offUse}>
        Use in this tab
      </Button>
      <Button
        onClick={() => askClone(token)}
        isOff={off || (!!token.AuthMethod && 'A token from a login cannot be cloned.')}
      >
        Clone
      </Button>
      <Button
        look="bare"
        icon="trash"
        label={`Delete ${tokenName(token)}`}
        onClick={() => askRemoval(token)}
        isOff={
          off || (isAnonymous && 'Requests without a token need it.') || (isOwn && 'A token cannot delete itself.')
        }
      />
    </>
  );
}

/** Other tabs keep theirs. A token is shown only in its own tenant, where the UI starts from now on. */
function use(token: Token): void {
  const { Partition: partition, Namespace: namespace } = tenantMembers();
  signInWith(
    { secret: token.SecretID, accessor: token.AccessorID, name: tokenName(token), partition, namespace },
    false,
  );
  say(`This tab now uses ${tokenName(token)}`);
}

function askClone(token: Token): void {
  const description = signal(token.Description);
  ask({
    title: `Clone ${tokenName(token)}?`,
    text: 'The new token has the same permissions, and a secret of its own.',
    children: <DescriptionField value={description} />,
    commands: () => [
      { name: 'acl token clone', flags: { 'accessor-id': token.AccessorID, description: description.value } },
    ],
    verb: 'Clone',
    act: async () => {
      const Description = description.value;
      const seen = { accessor: token.AccessorID, cas: await indexOfToken(token) };
      const clone = await call('PUT /v1/acl/token/{accessor}/clone', seen, { Description });
      go(pageOf(TOKEN, clone.AccessorID));
      return 'Token created';
    },
  });
}

const DescriptionField = ({ value }: { readonly value: { value: string } }) => (
  <Field label="Description" value={value.value} onInput={(text) => (value.value = text)} autofocus />
);

function askRemoval(token: Token): void {
  ask({
    title: `Delete ${tokenName(token)}?`,
    text: 'Requests with this token fail immediately.',
    facts: [['Accessor ID', token.AccessorID]],
    commands: () => [{ name: 'acl token delete', flags: { 'accessor-id': token.AccessorID } }],
    verb: 'Delete',
    act: async () => {
      await TOKEN.remove(token);
      go(pageOf(TOKEN), 'replace');
      return `${tokenName(token)} deleted`;
    },
  });
}
