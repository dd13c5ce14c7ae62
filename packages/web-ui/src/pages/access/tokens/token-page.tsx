import { useAnswer } from '../../../live/answers';
import { services } from '../../../live/tables';
import { Choices } from '../../../parts/choices';
import { Field } from '../../../parts/field';
import { NamePicker } from '../../../parts/name-picker';
import type { Draft } from '../draft';
import { Grants, RoleLinks } from '../grants';
import { ObjectPage } from '../object-page';
import type { Policy, Token } from '../objects';
import { Allowed } from '../rules/allowed';
import { datacenter } from '../../../shell/router';
import { TokenActions } from './token-actions';
import { TokenFacts } from './token-facts';
import { TOKEN } from './token-kind';

export const TokenPage = ({ id }: { readonly id: string }) => (
  <ObjectPage
    kind={TOKEN}
    id={id}
    actions={(token) => <TokenActions token={token} />}
    fields={(draft) => <TokenFields draft={draft} />}
    aside={({ stored }) =>
      stored.AccessorID !== '' && (
        <>
          <TokenFacts token={stored} />
          <AllRules token={stored} />
        </>
      )
    }
  />
);

const TokenFields = ({ draft: { value, change } }: { readonly draft: Draft<Token> }) => (
  <>
    <Field
      label="Description"
      placeholder="Who uses it, and for what"
      value={value.Description}
      onInput={(Description) => change({ Description })}
    />
    {value.AccessorID === '' && <OneService value={value} change={change} />}
    <RoleLinks value={value} change={change} />
    <Grants value={value} change={change} />
    {value.AccessorID === '' && <OnlyNow value={value} change={change} />}
  </>
);

/** The most frequent wish needs no knowledge of rules. */
function OneService({ value: { Reads = [], Writes = [] }, change }: Pick<Draft<Token>, 'value' | 'change'>) {
  void services.version.value;
  const names = services.all().map(({ Name }) => Name);
  return (
    <>
      <NamePicker
        label="May read services"
        placeholder="web; a policy for it is created"
        isOpen
        names={names}
        chosen={Reads}
        onChange={(chosen) => change({ Reads: chosen })}
      />
      <NamePicker
        label="May read and write services"
        placeholder="web"
        isOpen
        names={names}
        chosen={Writes}
        onChange={(chosen) => change({ Writes: chosen })}
      />
    </>
  );
}

/** What cannot be changed later. */
const OnlyNow = ({ value, change }: Pick<Draft<Token>, 'value' | 'change'>) => (
  <>
    <Field
      label="Expires after"
      placeholder="12h or 30d; empty: never"
      value={value.ExpirationTTL ?? ''}
      onInput={(text) => change({ ExpirationTTL: text || undefined })}
    />
    <div>
      <Choices
        label="Valid in"
        value={value.Local ? 'local' : 'global'}
        onChange={(scope) => change({ Local: scope === 'local' })}
        choices={[
          { value: 'global', title: 'All datacenters' },
          { value: 'local', title: `Only ${datacenter.value}` },
        ]}
      />
    </div>
  </>
);

/** Of all policies, also those of roles and identities. */
function AllRules({ token }: { readonly token: Token }) {
  const { data } = useAnswer('GET /v1/acl/token/{accessor}', { accessor: token.AccessorID, expanded: '' }).value;
  if (!data) return null;
  const isHere = ({ Datacenters }: Pick<Policy, 'Datacenters'>): boolean =>
    !Datacenters?.length || Datacenters.includes(datacenter.value);
  return <Allowed texts={(data.ExpandedPolicies ?? []).filter(isHere).map(({ Rules }) => Rules)} isStored />;
}
