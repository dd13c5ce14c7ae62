import type { KubernetesApi } from './api';
import type { List, Service } from './objects';

/** Does the work of a cloud's controller. The lab routes cluster IPs between its clusters, so they serve as external addresses. */
export async function assignLoadBalancers(api: KubernetesApi): Promise<void> {
  const { items } = await api.get<List<Service>>('/api/v1/services?fieldSelector=spec.type=LoadBalancer');
  for (const { metadata, spec, status } of items) {
    if (status.loadBalancer.ingress) continue;
    const loadBalancer = { ingress: [{ ip: spec.clusterIP, ipMode: 'Proxy' }] };
    await api.change(`/api/v1/namespaces/${metadata.namespace}/services/${metadata.name}/status`, {
      status: { loadBalancer },
    });
  }
}
