import { useState } from 'preact/hooks';
import { useAnswer } from '../../../live/answers';
import { Choices } from '../../../parts/choices';
import { Field } from '../../../parts/field';
import { Select } from '../../../parts/select';
import { Answered } from '../../../parts/state-view';
import { address, go, withQuery } from '../../../shell/router';
import { AccessHead } from '../access-head';
import { Decision } from './decision';
import { TokenField, type TokenChoice } from './token-field';
import styles from './why.module.css';

const NAMED = ['key', 'service', 'intention', 'node', 'session', 'agent', 'event', 'query'];
const RESOURCES = [...NAMED, 'operator', 'acl', 'keyring', 'mesh', 'peering'];

const change = (changes: Readonly<Record<string, string>>): void => go(withQuery(changes), 'replace');

/** What is asked is in the address, so that the answer can be shared. */
export function WhyPage() {
  const { query } = address.value;
  const resource = query.get('resource') ?? 'key';
  const permission = query.get('permission') ?? 'read';
  const name = NAMED.includes(resource) ? (query.get('name') ?? '') : '';
  const [choice, choose] = useTokenChoice(query.get('accessor') ?? '');
  const { accessor } = choice;
  const answer = useAnswer(
    'GET /v1/acl/explain',
    accessor === undefined ? undefined : { resource, permission, name, accessor },
  );
  return (
    <>
      <AccessHead section="why" />
      <form class={styles.question} onSubmit={(event) => event.preventDefault()}>
        <TokenField choice={choice} onChange={choose} />
        <div class={styles.permission}>
          <Choices
            label="Permission"
            value={permission}
            onChange={(value) => change({ permission: value })}
            choices={[
              { value: 'read', title: 'Read' },
              { value: 'write', title: 'Write' },
              ...(resource === 'key' ? [{ value: 'list', title: 'List' }] : []),
            ]}
          />
        </div>
        <Select
          label="Resource"
          value={resource}
          options={RESOURCES.map((one) => [one, one])}
          onChange={(value) => change({ resource: value, ...(permission === 'list' && { permission: 'read' }) })}
        />
        {NAMED.includes(resource) && (
          <Field label="Name" value={name} onInput={(text) => change({ name: text })} placeholder="shop/payments" />
        )}
      </form>
      {accessor === undefined ? (
        <p class="quiet">Choose a token from the list, or enter its accessor ID.</p>
      ) : (
        <Answered answer={answer.value}>{(data) => <Decision explanation={data} accessor={accessor} />}</Answered>
      )}
    </>
  );
}

/** What the user has typed counts until the address names another token. */
function useTokenChoice(inAddress: string): readonly [TokenChoice, (choice: TokenChoice) => void] {
  const [typed, setTyped] = useState<TokenChoice | undefined>(undefined);
  const choose = (choice: TokenChoice): void => {
    setTyped(choice);
    change({ accessor: choice.accessor ?? '' });
  };
  return [typed && (typed.accessor ?? '') === inAddress ? typed : { accessor: inAddress }, choose];
}
