import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, ROOT } from '@tribune/testkit';
import { type Kubernetes, PATIENTLY } from '../lab/kubernetes/cluster';
import { versionOf } from '../lab/kubernetes/images';
import type { Shell } from '../lab/shell';

const NAME = 'application';
const HOLDING = /Starting handler\n$/;
const SAMPLE_MIN = 18;
const CA_FILE = '/ca/ca.pem';
/** A Service refuses connections until kube-proxy has added its first ready pod, which can be after Helm has returned. */
const AWAIT_SERVICE = ['sh', '-c', 'curl -sS --retry 30 --retry-delay 1 --retry-connrefused $CONSUL_HTTP_ADDR/healthz'];

/** The application needs these permissions. */
export const APPLICATION_RULES = `service "web" { policy = "write" } node_prefix "" { policy = "read" }
  key_prefix "app/" { policy = "write" } session_prefix "" { policy = "write" }`;

interface Report {
  readonly succeeded: number;
  /** Each begins with `write`, `health` or `dns`. */
  readonly failures: readonly string[];
}

/** A pod on the first node that uses the release `tribune` of our chart. It sends requests, and runs `tribune lock`. */
export class Application {
  readonly shell: Shell;

  private constructor(private readonly kubernetes: Kubernetes) {
    this.shell = kubernetes.shell('default', NAME);
  }

  /** Replaces an earlier one. By default, its lock tolerates an agent that starts slowly on a busy machine. */
  static async start(
    kubernetes: Kubernetes,
    token = '',
    lockFlags: readonly string[] = ['-monitor-retry=30'],
  ): Promise<Application> {
    await kubernetes.operate(`kubectl delete pod ${NAME} --ignore-not-found --grace-period=3`);
    // The README saves this file for a release that has no API in plain text.
    const ca = await kubernetes.run('[ ! -e ca.pem ] || cat ca.pem');
    await kubernetes.api.create('/api/v1/namespaces/default/pods', podWith(token, ca, lockFlags));
    const application = new Application(kubernetes);
    await eventually('the lock', async () => expect(await application.lockLog()).toMatch(HOLDING) ?? true, PATIENTLY);
    await application.recovers();
    return application;
  }

  /** Returns the requests that have failed since the last call, once enough have been sent. */
  async failures(): Promise<readonly string[]> {
    const failures: string[] = [];
    let succeeded = 0;
    const url = `http://${await this.kubernetes.addressOf('default', NAME)}:8080/report`;
    const collect = async (): Promise<boolean> => {
      const report = JSON.parse(await this.kubernetes.run(`curl -sS ${url}`)) as Report;
      return failures.push(...report.failures) + (succeeded += report.succeeded) >= SAMPLE_MIN;
    };
    await eventually('requests of the application', collect, PATIENTLY);
    return failures;
  }

  /** Waits until its requests succeed, apart from those that match. */
  async recovers(ignored?: RegExp): Promise<void> {
    const succeeds = async (): Promise<true> => {
      expect((await this.failures()).filter((failure) => !ignored?.test(failure))).toEqual([]);
      return true;
    };
    await eventually('requests without a failure', succeeds, PATIENTLY);
  }

  /** The lock was never lost, the instance never missing, and no write has failed. Only restarting client agents may not have responded. */
  async expectUndisturbed(): Promise<void> {
    const unanswered = /^(health|dns) .*(ECONNREFUSED|ECONNRESET|EHOSTUNREACH|ETIMEOUT|aborted|hang up)/;
    expect((await this.failures()).filter((failure) => !unanswered.test(failure))).toEqual([]);
    await this.expectLockAndInstance();
  }

  async expectLockAndInstance(): Promise<void> {
    await this.recovers();
    expect(await this.lockLog()).toMatch(HOLDING);
  }

  lockLog(): Promise<string> {
    return this.kubernetes.run(`kubectl logs ${NAME} -c lock`);
  }
}

function podWith(token: string, ca: string, lockFlags: readonly string[]): object {
  const common = {
    image: `tribune/agent:${versionOf(ROOT)}`,
    resources: { requests: { cpu: '100m' } },
    env: [
      { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
      {
        name: 'CONSUL_HTTP_ADDR',
        value: ca ? 'https://tribune-client.tribune:8501' : 'http://tribune-client.tribune:8500',
      },
      { name: 'CONSUL_HTTP_TOKEN', value: token },
      ...(ca ? ['CONSUL_CACERT', 'CURL_CA_BUNDLE', 'NODE_EXTRA_CA_CERTS'] : []).map((name) => ({
        name,
        value: CA_FILE,
      })),
    ],
    volumeMounts: [{ name: 'ca', mountPath: '/ca' }],
  };
  const initContainers = [{ ...common, name: 'await-service', command: AWAIT_SERVICE }];
  const containers = [
    { ...common, name: 'requests', command: ['node', '-e', readFileSync(join(__dirname, 'pod-program.cjs'), 'utf8')] },
    {
      ...common,
      name: 'lock',
      command: ['tribune', 'lock', '-verbose', ...lockFlags, 'app/leader', 'exec sleep infinity'],
    },
  ];
  const items = [{ path: 'ca.pem', fieldRef: { fieldPath: "metadata.annotations['ca']" } }];
  const volumes = [{ name: 'ca', downwardAPI: { items } }];
  return {
    metadata: { name: NAME, annotations: { ca } },
    spec: { nodeName: 'node1', restartPolicy: 'Never', initContainers, containers, volumes },
  };
}
