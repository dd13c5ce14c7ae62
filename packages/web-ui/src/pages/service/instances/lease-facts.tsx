import { useAnswer } from '../../../live/answers';
import { Facts } from '../../../parts/facts';
import { LEASED_NODE, type Instance } from '../instance';

/** How an instance without an agent stays registered. */
export function LeaseFacts({ instance: { Node, Service } }: { readonly instance: Instance }) {
  const isLeased = Node.Node === LEASED_NODE;
  const { data } = useAnswer('GET /v1/lease/list', isLeased ? { service: Service.Service } : undefined).value;
  const lease = data?.find(({ ID }) => ID === Service.ID);
  if (!lease) return null;
  return (
    <>
      <h2>Lease</h2>
      <p class="quiet">This instance has no local agent: its own process keeps it registered.</p>
      <Facts
        facts={[
          ['ends', `${lease.TTL} after its last renewal`],
          ['state', lease.Draining ? 'released: it gets no new requests, and is removed soon' : ''],
        ]}
      />
    </>
  );
}
