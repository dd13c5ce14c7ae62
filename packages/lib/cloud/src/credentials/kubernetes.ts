/** The one chain of Kubernetes credentials: a kubeconfig file, or else the pod's service account. */
import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { isIPv6 } from 'node:net';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { commentedText, readTextFile } from '@tribune/formats/file-text';
import { parseDocument } from 'yaml';
import { bearer } from '../api';
import { jsonOf, TemporarySecrets, type Environment, type RemoteRequest } from '../remote';

export interface KubernetesAccess extends Pick<RemoteRequest, 'headers' | 'tls'> {
  readonly server: string;
}

type Section = Readonly<Record<string, unknown>>;

interface Plugin {
  readonly apiVersion?: string;
  readonly command: string;
  readonly args?: readonly string[] | null;
  readonly env?: readonly { readonly name: string; readonly value: string }[] | null;
}

/** What a credential plugin prints. */
interface PluginStatus {
  readonly token?: string;
  readonly clientCertificateData?: string;
  readonly clientKeyData?: string;
  readonly expirationTimestamp?: string;
}

const SERVICE_ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';
const PLUGIN_MS_MAX = 60_000;

export async function kubernetesAccess(
  kubeconfig: string | undefined,
  env: Environment,
  serviceAccount = SERVICE_ACCOUNT,
): Promise<KubernetesAccess> {
  const usual = [...(env['KUBECONFIG']?.split(':') ?? []), join(env['HOME'] || homedir(), '.kube/config')];
  const path = kubeconfig || usual.find((one) => existsSync(one));
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port = '443' } = env;
  // As in Consul, a pod uses its own account where the file is missing.
  if (path !== undefined && (!host || existsSync(path))) return ofKubeconfig(path, env);
  if (!host) throw new Error('there are no credentials for Kubernetes: give kubeconfig=, or run the agent in a pod');
  const [token, ca] = ['token', 'ca.crt'].map((name) => readFileSync(join(serviceAccount, name), 'utf8').trim());
  return { server: `https://${isIPv6(host) ? `[${host}]` : host}:${port}`, headers: bearer(token!), tls: { ca } };
}

async function ofKubeconfig(path: string, env: Environment): Promise<KubernetesAccess> {
  const { cluster, user } = currentContext(path);
  const text = (section: Section, name: string): string | undefined =>
    typeof section[name] === 'string' && section[name] !== '' ? section[name] : undefined;
  const file = (name: string | undefined): string | undefined =>
    name && readFileSync(resolve(dirname(path), name), 'utf8');
  const pem = (section: Section, name: string): string | undefined => {
    const data = text(section, `${name}-data`);
    return data ? Buffer.from(data, 'base64').toString() : file(text(section, name));
  };
  const server = text(cluster, 'server');
  if (!server) throw new Error(`${path}: the current context has no cluster with a server`);
  const issued = user['exec'] ? await ofPlugin(user['exec'] as Plugin, dirname(path), env) : {};
  const token = issued.token ?? text(user, 'token') ?? file(text(user, 'tokenFile'))?.trim();
  const tls = {
    ca: pem(cluster, 'certificate-authority'),
    cert: issued.clientCertificateData ?? pem(user, 'client-certificate'),
    key: issued.clientKeyData ?? pem(user, 'client-key'),
    servername: text(cluster, 'tls-server-name'),
    rejectUnauthorized: cluster['insecure-skip-tls-verify'] !== true,
  };
  return { server, headers: token ? bearer(token) : {}, tls };
}

function currentContext(path: string): { readonly cluster: Section; readonly user: Section } {
  const document = parseDocument(readTextFile(path, commentedText));
  // The parser's own message quotes the line, which can hold a secret.
  const [error] = document.errors;
  if (error) throw new Error(`${path}:${error.linePos?.[0].line ?? 1}: invalid YAML (${error.code})`);
  const config = (document.toJS() ?? {}) as Section;
  const named = (kind: string, name: unknown): Section => {
    const list = Array.isArray(config[`${kind}s`]) ? (config[`${kind}s`] as readonly (Section | null)[]) : [];
    return (list.find((one) => one?.['name'] === name)?.[kind] ?? {}) as Section;
  };
  const context = named('context', config['current-context']);
  return { cluster: named('cluster', context['cluster']), user: named('user', context['user']) };
}

const pluginResults = new TemporarySecrets<PluginStatus>();

function ofPlugin(plugin: Plugin, directory: string, env: Environment): Promise<PluginStatus> {
  const { apiVersion, command, args } = plugin;
  const program = command.includes('/') ? resolve(directory, command) : command;
  const KUBERNETES_EXEC_INFO = JSON.stringify({ apiVersion, kind: 'ExecCredential', spec: { interactive: false } });
  const own = Object.fromEntries((plugin.env ?? []).map(({ name, value }) => [name, value]));
  const options = { env: { ...env, ...own, KUBERNETES_EXEC_INFO }, timeout: PLUGIN_MS_MAX };
  return pluginResults.get([program, plugin], async () => {
    const { stdout } = await promisify(execFile)(program, args ?? [], options).catch(
      ({ code, stderr = '' }: { code?: string | number; stderr?: string }) => {
        throw new Error(`the credential plugin ${command} failed (${code}): ${stderr.trim().slice(-300)}`);
      },
    );
    const { status = {} } = jsonOf<{ status?: PluginStatus }>(stdout, `the output of ${command}`);
    return { value: status, expiresMs: Date.parse(status.expirationTimestamp ?? '') };
  });
}
