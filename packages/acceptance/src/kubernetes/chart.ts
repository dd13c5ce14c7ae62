import { execFileSync } from 'node:child_process';
import { condaPackage, condaProgram, run } from '../client-program';
import { consulChart } from './hashicorp-files';

/** ACLs, TLS and encrypted gossip. */
export const SECURE_VALUES: readonly string[] = [
  ...['global.acls.manageSystemACLs=true', 'global.tls.enabled=true', 'global.gossipEncryption.autoGenerate=true'],
  // There is no proxy for the addresses of services, to which it leads.
  'connectInject.transparentProxy.defaultEnabled=false',
];

interface Container {
  readonly name: string;
  readonly command: readonly string[];
  readonly readinessProbe: { readonly exec: { readonly command: readonly string[] } };
}

interface Manifest {
  readonly kind: string;
  readonly metadata: { readonly name: string };
  /** Of a ConfigMap. */
  readonly data?: Readonly<Record<string, string>>;
  readonly spec?: {
    readonly replicas?: number;
    readonly template?: { readonly spec: { readonly containers: readonly Container[] } };
  };
}

/** What HashiCorp's chart says about its servers. */
export interface ServerRelease {
  readonly replicas: number;
  readonly container: Container;
  /** The files of the ConfigMaps by the end of their names. */
  filesOf(configMap: string): Readonly<Record<string, string>>;
}

export async function renderServers(values: readonly string[]): Promise<ServerRelease> {
  const helm = await condaProgram('helm', 'kubernetes-helm');
  // Never the installed one: Debian and PyPI have another program of this name.
  const yq = await condaPackage('go-yq');
  const chart = consulChart();
  const settings = values.flatMap((value) => ['--set', value]);
  const rendered = ['template', 'consul', chart, '--namespace', 'consul', ...settings];
  const input = await run('helm', rendered, { environment: helm });
  const env = { ...process.env, ...yq };
  const lines = execFileSync('yq', ['-o=json', '-I=0', '.'], { env, input, encoding: 'utf8' }).split('\n');
  const manifests = lines.filter((line) => line.startsWith('{')).map((line) => JSON.parse(line) as Manifest);
  const { spec } = manifests.find(({ kind, metadata }) => kind === 'StatefulSet' && metadata.name.endsWith('-server'))!;
  return {
    replicas: spec!.replicas!,
    container: spec!.template!.spec.containers.find(({ name }) => name === 'consul')!,
    filesOf: (name) =>
      manifests.find(({ kind, metadata }) => kind === 'ConfigMap' && metadata.name.endsWith(name))!.data!,
  };
}
