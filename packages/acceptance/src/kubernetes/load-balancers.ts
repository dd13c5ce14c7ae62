import type { KubernetesApi } from './api';
import type { Endpoints, Service } from './manifests';

/** Gives each service of the type `LoadBalancer` the address of its first pod. Nothing translates ports: both must have the same. */
export async function assignLoadBalancers(api: KubernetesApi, endpoints: readonly Endpoints[]): Promise<void> {
  const { items } = await api.get<{ readonly items: readonly Service[] }>(
    '/api/v1/services?fieldSelector=spec.type=LoadBalancer',
  );
  for (const { metadata, status } of items) {
    const { name, namespace } = metadata;
    const own = endpoints.find((each) => each.metadata.name === name && each.metadata.namespace === namespace);
    const { addresses = [], notReadyAddresses = [] } = own?.subsets?.[0] ?? {};
    const ip = [...addresses, ...notReadyAddresses][0]?.ip;
    if (ip === undefined || ip === status.loadBalancer.ingress?.[0]?.ip) continue;
    const loadBalancer = { ingress: [{ ip }] };
    await api.change(`/api/v1/namespaces/${namespace}/services/${name}/status`, { status: { loadBalancer } });
  }
}
