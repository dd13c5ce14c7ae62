import { eventually, ROOT } from '@tribune/testkit';
import { type Kubernetes, PATIENTLY } from '../lab/kubernetes/cluster';
import { versionOf } from '../lab/kubernetes/images';

const UPSTREAM_PORT = 1234;
const OBJECTS = '/api/v1/namespaces/default';
const GROUP = 'consul.hashicorp.com';
const API_VERSION = `${GROUP}/v1alpha1`;
/** Exit codes of curl. */
const NOBODY_LISTENS = 'curl 7';
const CLOSED = /^curl (52|56)$/;

interface CustomResource {
  readonly kind: string;
  readonly status?: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] };
}

/** Services with injected sidecars in one cluster, and what configures them. */
export class MeshServices {
  constructor(private readonly kubernetes: Kubernetes) {}

  /** A pod that answers with its name, and reaches the service `calls` at a port of its own. */
  add(name: string, calls?: { readonly service: string; readonly datacenter?: string }): Promise<void> {
    const upstream = calls && [calls.service, UPSTREAM_PORT, calls.datacenter].filter(Boolean).join(':');
    const pod = { [`${GROUP}/connect-inject`]: 'true', [`${GROUP}/connect-service-upstreams`]: upstream };
    return this.addService(name, { pod });
  }

  /** One without a sidecar, which the catalog sync registers. */
  addOutside(name: string): Promise<void> {
    return this.addService(name, { service: { [`${GROUP}/service-sync`]: 'true' } });
  }

  /** Only `source` may call `destination`. */
  allowOnly(source: string, destination: string): Promise<void> {
    const sources = [
      { name: source, action: 'allow' },
      { name: '*', action: 'deny' },
    ];
    return this.configure('ServiceIntentions', destination, { destination: { name: destination }, sources });
  }

  /** Creates a custom resource of a kind whose name is its own plural. */
  async configure(kind: string, name: string, spec: object): Promise<void> {
    const path = `/apis/${API_VERSION}/namespaces/default/${kind.toLowerCase()}`;
    await this.kubernetes.api.create(path, { apiVersion: API_VERSION, kind, metadata: { name }, spec });
  }

  /** The custom resources that the control plane has not written to the servers, with the reasons. */
  async notSynced(): Promise<readonly CustomResource[]> {
    const { api } = this.kubernetes;
    const { resources } = await api.get<{ readonly resources: readonly { name: string; namespaced: boolean }[] }>(
      `/apis/${API_VERSION}`,
    );
    const lists = resources
      .filter(({ name, namespaced }) => namespaced && !name.includes('/'))
      .map(({ name }) => api.get<{ readonly items: readonly CustomResource[] }>(`/apis/${API_VERSION}/${name}`));
    return (await Promise.all(lists))
      .flatMap(({ items }) => items.map(({ kind, status }) => ({ kind, status })))
      .filter(({ status }) => !status?.conditions?.some((each) => each.type === 'Synced' && each.status === 'True'));
  }

  async expectAnswer(pod: string, answer: string): Promise<void> {
    await eventually(`an answer to ${pod}`, async () => (await this.answerTo(pod)) === answer, PATIENTLY);
  }

  /** Its sidecar listens, and the upstream closes the connection without an answer. */
  async expectRefusal(pod: string): Promise<void> {
    await eventually(`the sidecar of ${pod}`, async () => (await this.answerTo(pod)) !== NOBODY_LISTENS, PATIENTLY);
    expect(await this.answerTo(pod)).toMatch(CLOSED);
  }

  private async addService(
    name: string,
    annotations: { readonly pod?: object; readonly service?: object },
  ): Promise<void> {
    const { api } = this.kubernetes;
    const answer = `require('http').createServer((_, response) => response.end('${name}')).listen(8080)`;
    const container = { name, image: `tribune/agent:${versionOf(ROOT)}`, command: ['node', '-e', answer] };
    await api.create(`${OBJECTS}/serviceaccounts`, { metadata: { name } });
    await api.create(`${OBJECTS}/services`, {
      metadata: { name, annotations: annotations.service },
      spec: { selector: { app: name }, ports: [{ port: 80, targetPort: 8080 }] },
    });
    await api.create(`${OBJECTS}/pods`, {
      metadata: { name, labels: { app: name }, annotations: annotations.pod },
      spec: { serviceAccountName: name, containers: [{ ...container, ports: [{ containerPort: 8080 }] }] },
    });
  }

  /** What its upstream answers a pod, or how curl ends. */
  private answerTo(pod: string): Promise<string> {
    return this.kubernetes
      .shell('default', `${pod} -c ${pod}`)
      .run(`curl -s -m 10 http://127.0.0.1:${UPSTREAM_PORT}/ || printf 'curl %s' $?`);
  }
}
