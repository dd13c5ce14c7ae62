import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { issue, newAuthorityKey, publicKeyOf, selfSign } from '@tribune/platform/x509';
import { eventually } from '@tribune/testkit';
import { condaProgram, RunningClient } from '../client-program';
import type { Place } from '../links/links';
import { KubernetesApi } from './api';

const TOKEN = 'administrator';
const NAMES = ['kubernetes.default.svc', 'kubernetes.default', 'kubernetes'];
const ISSUER = 'https://kubernetes.default.svc.cluster.local';
const DAY_MS = 86_400_000;
/** Those that the chart and its services need. */
const CONTROLLERS = [
  ...['serviceaccount', 'serviceaccount-token', 'namespace', 'endpoints', 'endpointslice', 'deployment', 'replicaset'],
  ...['statefulset', 'daemonset', 'job', 'garbage-collector', 'root-ca-certificate-publisher'],
].map((name) => `${name}-controller`);

/** An API server of Kubernetes with its controllers, at one place. Pods need a {@link Kubelet}. */
export class KubernetesCluster {
  private readonly programs: RunningClient[] = [];

  private constructor(
    readonly api: KubernetesApi,
    readonly address: string,
    private readonly folder: string,
    private readonly helmEnvironment: Readonly<Record<string, string>>,
  ) {}

  static async start({ advertise: address, prefix }: Place): Promise<KubernetesCluster> {
    const folder = mkdtempSync(join(tmpdir(), 'kubernetes-'));
    const file = (name: string): string => join(folder, name);
    const ca = await writeCertificates(file, address);
    const etcd = await condaProgram('etcd', 'etcd');
    const server = await condaProgram('kube-apiserver', 'kubernetes-server');
    const cluster = { server: `https://${address}`, 'certificate-authority-data': Buffer.from(ca).toString('base64') };
    const kubeconfig = {
      ...{ apiVersion: 'v1', kind: 'Config', 'current-context': 'test' },
      clusters: [{ name: 'test', cluster }],
      users: [{ name: 'admin', user: { token: TOKEN } }],
      contexts: [{ name: 'test', context: { cluster: 'test', user: 'admin' } }],
    };
    writeFileSync(file('kubeconfig'), JSON.stringify(kubeconfig));
    const api = new KubernetesApi(address, ca, TOKEN);
    const helm = { ...(await condaProgram('helm', 'kubernetes-helm')), KUBECONFIG: file('kubeconfig'), HOME: folder };
    const started = new KubernetesCluster(api, address, folder, helm);
    const start = (environment: Readonly<Record<string, string>>, words: readonly string[]): void =>
      void started.programs.push(new RunningClient(prefix[0]!, [...prefix.slice(1), ...words], { environment }));
    start(etcd, ['etcd', `--data-dir=${file('etcd')}`, '--log-level=error', '--unsafe-no-fsync']);
    start(server, [
      ...['kube-apiserver', '--etcd-servers=http://127.0.0.1:2379', '--secure-port=443', '--allow-privileged=true'],
      ...[`--advertise-address=${address}`, '--service-cluster-ip-range=10.96.0.0/16'],
      // Webhooks are reached at the addresses of their pods.
      ...['--enable-aggregator-routing=true', '--enable-priority-and-fairness=false'],
      ...['--authorization-mode=RBAC', `--token-auth-file=${file('tokens')}`],
      ...[`--tls-cert-file=${file('api.crt')}`, `--tls-private-key-file=${file('api.key')}`],
      ...[`--service-account-issuer=${ISSUER}`, `--service-account-key-file=${file('accounts.pub')}`],
      `--service-account-signing-key-file=${file('accounts.key')}`,
    ]);
    await eventually('the API server', () => api.get('/api/v1/namespaces/default')).catch((error: unknown) => {
      throw new Error(`${String(error)}\n${started.log}`);
    });
    start(server, [
      ...['kube-controller-manager', `--kubeconfig=${file('kubeconfig')}`, '--leader-elect=false'],
      ...[`--controllers=${CONTROLLERS.join()}`, `--root-ca-file=${file('ca.crt')}`],
      `--service-account-private-key-file=${file('accounts.key')}`,
    ]);
    return started;
  }

  /** The path of the administrator's kubeconfig file. */
  get kubeconfig(): string {
    return join(this.folder, 'kubeconfig');
  }

  /** Resolves with what it prints. */
  async helm(...args: readonly string[]): Promise<string> {
    const env = { ...process.env, ...this.helmEnvironment };
    return (await promisify(execFile)('helm', args, { env })).stdout;
  }

  /** What its programs have printed last. */
  get log(): string {
    return this.programs.map(({ output }) => output.slice(-3_000)).join('\n');
  }

  async stop(): Promise<void> {
    this.api.close();
    await Promise.all(this.programs.map((program) => program.stop()));
    rmSync(this.folder, { recursive: true, force: true });
  }
}

/** PEM of the authority. */
async function writeCertificates(file: (name: string) => string, address: string): Promise<string> {
  const [authorityKey, key, accountKey] = await Promise.all([
    newAuthorityKey({ keyType: 'ec', keyBits: 256 }),
    newAuthorityKey({ keyType: 'ec', keyBits: 256 }),
    newAuthorityKey({ keyType: 'rsa', keyBits: 2048 }),
  ]);
  const times = { notBefore: new Date(Date.now() - DAY_MS), notAfter: new Date(Date.now() + DAY_MS) };
  const root = { commonName: 'kubernetes', serialNumber: '1', isAuthority: true, ...times };
  const ca = await selfSign(root, authorityKey);
  const content = { serialNumber: '2', dnsNames: NAMES, ipAddresses: [address, '127.0.0.1'], ...times };
  const certificate = await issue(content, publicKeyOf(key), { certificate: ca, privateKey: authorityKey });
  const files = { 'ca.crt': ca, 'api.crt': certificate, 'api.key': key, 'accounts.key': accountKey };
  for (const [name, text] of Object.entries(files)) writeFileSync(file(name), text, { mode: 0o600 });
  writeFileSync(file('accounts.pub'), publicKeyOf(accountKey));
  writeFileSync(file('tokens'), `${TOKEN},admin,1,system:masters\n`);
  return ca;
}
