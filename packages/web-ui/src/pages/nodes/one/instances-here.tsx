import { services } from '../../../live/tables';
import { Cell, List } from '../../../parts/list';
import { checksText, stateOf, type Instance } from '../../service/instance';
import { AddressCell, InstanceCell } from '../../service/instances/instance-cell';
import { ownHealth } from './own-health';

const COLUMNS = 'minmax(160px, 1fr) 152px minmax(160px, 2fr) 128px';
const HEADINGS = ['Instance', 'Address', 'Checks', 'Other instances'];

const SORT_VALUES = {
  Instance: ({ Service }: Instance) => Service.ID,
  Address: ({ Service }: Instance) => Service.Port,
  Checks: checksText,
};

export const InstancesHere = ({ instances }: { readonly instances: readonly Instance[] }) => (
  <List
    label="Instances on this node"
    columns={COLUMNS}
    headings={HEADINGS}
    items={instances}
    keyOf={({ Service }) => Service.ID}
    sortValues={SORT_VALUES}
  >
    {(instance) => <Cells instance={instance} here={instances} />}
  </List>
);

function Cells({ instance, here }: { readonly instance: Instance; readonly here: readonly Instance[] }) {
  const { Service } = instance;
  const text = ownText(instance);
  return (
    <>
      <InstanceCell instance={instance} />
      <AddressCell instance={instance} />
      <Cell at="detail">
        <span class="cut" title={text}>
          {text}
        </span>
      </Cell>
      <Cell at="value">
        <Elsewhere service={Service.Service} here={here} />
      </Cell>
    </>
  );
}

/** What its own checks say: those of the node are on the page already. */
function ownText(instance: Instance): string {
  const own = { ...instance, Checks: instance.Checks.filter(({ ServiceID }) => ServiceID !== '') };
  const node = ownHealth(instance.Checks).state;
  if (stateOf(own) !== 'passing') return checksText(own);
  return node === 'critical'
    ? 'lost with the node'
    : node === 'maintenance'
      ? 'out of service with the node'
      : checksText(own);
}

function Elsewhere({ service, here }: { readonly service: string; readonly here: readonly Instance[] }) {
  const row = services.get(service)?.value;
  if (!row?.Instances) return null;
  const own = here.filter(({ Service }) => Service.Service === service);
  const all = row.InstanceCount - own.length;
  const passing = row.Instances.Passing - own.filter((one) => stateOf(one) === 'passing').length;
  return <span class={all > 0 ? '' : 'faint'}>{all > 0 ? `${passing} of ${all} passing` : 'none'}</span>;
}
