import { datacenter, hrefIn } from '../../shell/router';
import { DEFAULT_NAME, DEFAULT_TENANT, nameSeenFrom } from '../../shell/tenant';
import type { Query } from './query';

/** The service that a query looks for. It is no link while a template has yet to fill it in, or if it is a peer's. */
export function ServiceName({ query }: { readonly query: Query }) {
  const { Service = '', Namespace, Partition, Peer } = query.Service ?? {};
  const of = { partition: Partition || DEFAULT_NAME, namespace: Namespace || DEFAULT_NAME };
  const name = nameSeenFrom(DEFAULT_TENANT, Service, of);
  if (Peer || name.includes('${')) return <span class="cut">{Peer ? `${name} at the peer ${Peer}` : name}</span>;
  return (
    <a class="cut" href={hrefIn(of, datacenter.value, 'services', Service)}>
      {name}
    </a>
  );
}
