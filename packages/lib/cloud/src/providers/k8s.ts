import { isIPv6 } from 'node:net';
import { allPages, askJson, urlOf } from '../api';
import { kubernetesAccess } from '../credentials/kubernetes';
import type { Provider } from '../discovery/provider';

interface Pod {
  readonly metadata?: { readonly annotations?: Readonly<Record<string, string>> };
  readonly spec?: {
    readonly containers?: readonly {
      readonly ports?: readonly {
        readonly name?: string;
        readonly containerPort: number;
        readonly hostPort?: number;
      }[];
    }[];
  };
  readonly status?: {
    readonly phase?: string;
    readonly podIP?: string;
    readonly hostIP?: string;
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
  };
}

const PORT_ANNOTATION = 'consul.hashicorp.com/auto-join-port';

/** Finds the addresses of running pods that are ready. */
export const k8s: Provider = {
  names: ['kubeconfig', 'namespace', 'label_selector', 'field_selector', 'host_network'],
  problem: ({ host_network }) =>
    /^(1|0|t|f|true|false|)$/i.test(host_network ?? '') ? undefined : 'host_network must be true or false',
  async find({ kubeconfig, namespace, label_selector, field_selector, host_network = '' }, env) {
    const { server, ...access } = await kubernetesAccess(kubeconfig, env);
    const path = `/api/v1/namespaces/${encodeURIComponent(namespace || 'default')}/pods`;
    const query = { labelSelector: label_selector, fieldSelector: field_selector, limit: '250' };
    const pods = await allPages(async (token) => {
      const url = urlOf(server, path, { ...query, continue: token });
      const page = await askJson<{ items?: Pod[]; metadata?: { continue?: string } }>({ url, ...access });
      return { rows: page.items, next: page.metadata?.continue };
    });
    return pods.filter(isReady).flatMap((pod) => addressOf(pod, /^[1t]/i.test(host_network)) ?? []);
  },
};

const isReady = ({ status }: Pod): boolean =>
  status?.phase === 'Running' && !status.conditions?.some((one) => one.type === 'Ready' && one.status !== 'True');

/** A pod whose annotation names a port that it does not have has no address. */
function addressOf({ metadata, spec, status }: Pod, isOfHost: boolean): string | undefined {
  const host = isOfHost ? status?.hostIP : status?.podIP;
  const wanted = metadata?.annotations?.[PORT_ANNOTATION];
  if (!host || !wanted) return host || undefined;
  const named = spec?.containers?.flatMap(({ ports = [] }) => ports).find(({ name }) => name === wanted);
  const port = named ? (isOfHost ? named.hostPort : named.containerPort) : Number(wanted);
  return port ? `${isIPv6(host) ? `[${host}]` : host}:${port}` : undefined;
}
