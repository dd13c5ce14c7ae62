import type { Kubernetes } from './kubernetes';
import type { RunningPod } from './running-pod';

/** The servers of the release `consul` of HashiCorp's chart, with TLS and ACLs. */
export class ConsulRelease {
  constructor(private readonly kubernetes: Kubernetes) {}

  get server(): RunningPod {
    return this.kubernetes.pod('consul-consul-server-0');
  }

  /** Only a primary datacenter has one. */
  async firstToken(): Promise<string> {
    return (await this.kubernetes.secret('consul', 'consul-consul-bootstrap-acl-token'))['token']!;
  }

  /** GET of JSON. */
  async read(path: string, token: string): Promise<unknown> {
    const options = ['--insecure', '--fail-with-body', '--header', `X-Consul-Token: ${token}`];
    return JSON.parse(await this.server.curl(...options, `https://127.0.0.1:8501${path}`));
  }
}
