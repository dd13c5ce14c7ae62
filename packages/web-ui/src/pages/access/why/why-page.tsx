import { useMemo, useState } from 'preact/hooks';
import { useAnswer } from '../../../live/answers';
import { compareNames } from '../../../live/name-order';
import { missing } from '../../../live/permissions';
import { Choices } from '../../../parts/choices';
import { Field } from '../../../parts/field';
import { Select } from '../../../parts/select';
import { Answered } from '../../../parts/state-view';
import { address, go, withQuery } from '../../../shell/router';
import { AccessHead } from '../access-head';
import { tokenName, type Token } from '../objects';
import { Decision } from './decision';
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
  const accessor = query.get('accessor') ?? '';
  const answer = useAnswer('GET /v1/acl/explain', { resource, permission, name, accessor });
  return (
    <>
      <AccessHead section="why" />
      <form class={styles.question} onSubmit={(event) => event.preventDefault()}>
        <TokenField accessor={accessor} />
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
      <Answered answer={answer.value}>{(data) => <Decision explanation={data} accessor={accessor} />}</Answered>
    </>
  );
}

/** Others than the own token are for those who may read tokens. */
function TokenField({ accessor }: { readonly accessor: string }) {
  const off = missing('acl', 'read');
  const { data = [] } = useAnswer('GET /v1/acl/tokens', off ? undefined : {}, { everyMs: 30_000 }).value;
  const names = useMemo(() => namesOf(data), [data]);
  const [typed, setTyped] = useState<string | undefined>(undefined);
  if (off) return null;
  const chosen = [...names].find(([, id]) => id === accessor)?.[0] ?? accessor;
  const type = (text: string): void => {
    setTyped(text);
    const id = text.trim() === '' ? '' : names.get(text.trim());
    if (id === undefined) return;
    change({ accessor: id });
    setTyped(undefined);
  };
  return (
    <Field
      label="Token"
      value={typed ?? chosen}
      onInput={type}
      placeholder="This tab’s token"
      suggestions={[...names.keys()]}
      problem={
        typed !== undefined &&
        ![...names.keys()].some((name) => name.toLowerCase().includes(typed.trim().toLowerCase()))
          ? 'Nothing has this name.'
          : undefined
      }
    />
  );
}

/** By name; those that have the same one, or none, are told apart by their ids. */
function namesOf(tokens: readonly Token[]): ReadonlyMap<string, string> {
  const counts = new Map<string, number>();
  for (const name of tokens.map(tokenName)) counts.set(name, (counts.get(name) ?? 0) + 1);
  return new Map(
    tokens
      .toSorted((a, b) => Number(!a.Description) - Number(!b.Description) || compareNames(tokenName(a), tokenName(b)))
      .map((token) => {
        const name = tokenName(token);
        return [counts.get(name)! > 1 ? `${name} (${token.AccessorID.slice(0, 8)})` : name, token.AccessorID];
      }),
  );
}
