import { Command } from '../../../parts/command';
import { Icon } from '../../../parts/icon';
import { Cell } from '../../../parts/list';
import { Empty } from '../../../parts/state-view';
import { Tags } from '../../../parts/tag';
import { AccessHead, NewButton } from '../access-head';
import { pageOf } from '../kind';
import { ObjectList } from '../object-list';
import { isBuiltin, type Policy } from '../objects';
import { POLICY } from './policy-kind';

export const PolicyList = () => (
  <>
    <AccessHead section="policies">
      <NewButton kind={POLICY} />
    </AccessHead>
    <ObjectList
      kind={POLICY}
      columns="minmax(200px, 1fr) minmax(200px, 2fr) 200px"
      headings={['Policy', 'Description', ['Datacenters', 'end']]}
      sortValues={{ Policy: ({ Name }) => Name, Description: ({ Description }) => Description }}
      textOf={({ ID, Name, Description }) => `${Name} ${Description} ${ID}`}
      empty={<NoPolicies />}
    >
      {(policy) => <Cells policy={policy} />}
    </ObjectList>
  </>
);

const Cells = ({ policy }: { readonly policy: Omit<Policy, 'Rules'> }) => (
  <>
    <Cell at="lead" to={pageOf(POLICY, policy.ID)}>
      <Icon name="file" />
      <b class="cut">{policy.Name}</b>
    </Cell>
    <Cell at="detail">
      <span class="cut quiet" title={policy.Description}>
        {policy.Description || (isBuiltin(policy) ? 'Built in' : '')}
      </span>
    </Cell>
    <Cell at="value" align="end">
      {policy.Datacenters?.length ? <Tags names={policy.Datacenters} /> : <span class="faint">all</span>}
    </Cell>
  </>
);

const NoPolicies = () => (
  <Empty title="No policies yet">
    <p>A policy is a list of rules. Tokens and roles get their permissions from policies.</p>
    <Command text={`tribune acl policy create -name=shop -rules='key_prefix "shop/" { policy = "write" }'`} />
  </Empty>
);
