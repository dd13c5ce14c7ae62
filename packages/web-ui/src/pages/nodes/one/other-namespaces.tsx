import { allNamespaces } from '../../../live/all-services';
import { useAnswer } from '../../../live/answers';
import { Health } from '../../../parts/health';
import { Cell, List } from '../../../parts/list';
import { Name } from '../../../parts/name';
import { tenant } from '../../../shell/router';
import { serviceHref } from '../../../shell/service-href';
import { checksText, stateOf, worstFirst, type Instance } from '../../service/instance';
import { AddressCell } from '../../service/instances/instance-cell';
import { instancesOn } from '../on-node';

const nameOf = ({ Service }: Instance): string => `${Service.Namespace}/${Service.ID}`;

/** A node's history includes the services of all namespaces, so its page names them, too. */
export function OtherNamespaces({ node }: { readonly node: string }) {
  const { data } = useAnswer('GET /v1/internal/ui/node/{node}', { node, ...allNamespaces() }).value;
  const all = data ? instancesOn(data) : [];
  const others = worstFirst(all.filter(({ Service }) => Service.Namespace !== tenant.value.namespace));
  if (others.length === 0) return null;
  return (
    <section>
      <h2>Instances of other namespaces</h2>
      <List
        label="Instances of other namespaces"
        columns="minmax(160px, 1fr) 152px minmax(160px, 2fr) 128px"
        headings={['Instance', 'Address', 'Checks']}
        items={others}
        keyOf={nameOf}
      >
        {(instance) => <Cells instance={instance} />}
      </List>
    </section>
  );
}

function Cells({ instance }: { readonly instance: Instance }) {
  const { Service, Node } = instance;
  return (
    <>
      <Cell at="lead" to={serviceHref(`${Service.Namespace}/${Service.Service}`, 'instances', Node.Node, Service.ID)}>
        <Health state={stateOf(instance)} />
        <Name text={nameOf(instance)} />
      </Cell>
      <AddressCell instance={instance} />
      <Cell at="detail">
        <span class="cut">{checksText(instance)}</span>
      </Cell>
    </>
  );
}
