import type { Kubernetes } from '../lab/kubernetes/cluster';
import { consulChart } from './hashicorp-files';
import { guide } from './pages';

/** ACLs, TLS and encrypted gossip. */
export const SECURE_VALUES: readonly string[] = [
  'global.acls.manageSystemACLs=true',
  'global.tls.enabled=true',
  'global.gossipEncryption.autoGenerate=true',
];

/** The release `consul` of HashiCorp's chart. */
export class ConsulRelease {
  constructor(private readonly kubernetes: Kubernetes) {}

  /** Runs commands of a guide, in which `hashicorp/consul` is the chart, and waits for the rollouts. */
  async follow(commands: string): Promise<void> {
    await this.kubernetes.operate(`mkdir -p hashicorp; ln -sfn '${consulChart()}' hashicorp/consul
      ${commands}
      kubectl -n consul get statefulsets,deployments -o name | xargs -n 1 kubectl -n consul rollout status --timeout=10m`);
  }

  /** Installs it as the guide does, with this `values.yaml` and further values. */
  async install(file: string, values: readonly string[] = []): Promise<void> {
    await this.kubernetes.run(
      'echo "$1" > values.yaml',
      file.replace('https://API_OF_THIS_CLUSTER', this.kubernetes.apiUrl),
    );
    await this.follow([guide("HashiCorp's chart", 1).trim(), ...values.map((value) => `--set '${value}'`)].join(' '));
  }

  /** Only a primary datacenter has one. */
  firstToken(): Promise<string> {
    return this.kubernetes.run(
      'kubectl -n consul get secret consul-consul-bootstrap-acl-token -o jsonpath={.data.token} | base64 -d',
    );
  }

  serverAddress(number = 0): Promise<string> {
    return this.kubernetes.addressOf('consul', `consul-consul-server-${number}`);
  }

  /** Sends a GET to the first server, which must have TLS, and returns the JSON. */
  async read(path: string, token: string): Promise<unknown> {
    const url = `https://${await this.serverAddress()}:8501${path}`;
    return JSON.parse(
      await this.kubernetes.run('curl -sSk --max-time 20 --fail-with-body -H "X-Consul-Token: $1" "$2"', token, url),
    );
  }
}
