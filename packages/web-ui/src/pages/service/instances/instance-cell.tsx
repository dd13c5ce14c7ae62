import type { ComponentChildren } from 'preact';
import { shortNode } from '../../../live/node-names';
import { Health } from '../../../parts/health';
import { Cell } from '../../../parts/list';
import { Name } from '../../../parts/name';
import { href } from '../../../shell/router';
import { addressOf, LEASED_NODE, stateOf, type Instance } from '../instance';

interface InstanceCellProps {
  readonly instance: Instance;
  readonly children?: ComponentChildren;
}

/** The health and id of an instance, with its page. */
export const InstanceCell = ({ instance, children }: InstanceCellProps) => {
  const { Service, Node } = instance;
  return (
    <Cell at="lead" to={href('services', Service.Service, 'instances', Node.Node, Service.ID)}>
      <Health state={stateOf(instance)} />
      <Name text={Service.ID} />
      {children}
    </Cell>
  );
};

/** Follows the ID of an instance. */
export const OnNode = ({ node }: { readonly node: string }) =>
  node === LEASED_NODE ? null : (
    <span class="cut quiet" title={node}>
      on {shortNode(node)}
    </span>
  );

/** Host and port. On phones it is on the page of the instance. */
export const AddressCell = ({ instance }: { readonly instance: Instance }) => (
  <Cell at="wide">
    <code class="cut quiet" title={addressOf(instance)}>
      {addressOf(instance)}
    </code>
  </Cell>
);
