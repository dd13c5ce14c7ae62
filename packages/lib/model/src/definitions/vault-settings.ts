import type { AuthorityConfiguration } from '../certificate-authority';
import { SettingValues } from './setting-values';

/** How to get a token from an auth method of Vault. */
export interface VaultLogin {
  readonly type: string;
  readonly mountPath: string;
  readonly params: Readonly<Record<string, unknown>>;
}

/** Where the root certificate is, if it belongs to a HashiCorp Vault or an OpenBao. */
export interface VaultSettings {
  readonly address: string;
  /** Either this or `login`. */
  readonly token: string;
  readonly login?: VaultLogin;
  /** Of the secrets engine `pki`, without slashes at its ends. */
  readonly rootPath: string;
  /** Of the token, or of the auth method. */
  readonly namespace: string;
  /** Of the secrets engine. */
  readonly rootNamespace: string;
  /** Files in PEM, and a directory of them; '' for none. */
  readonly tls: {
    readonly caFile: string;
    readonly caPath: string;
    readonly certFile: string;
    readonly keyFile: string;
  };
  readonly serverName: string;
  readonly skipsVerification: boolean;
}

/** Throws with Consul's sentences. */
export function vaultSettings(config: AuthorityConfiguration['config']): VaultSettings {
  const values = new SettingValues(config);
  const method = values.members('AuthMethod', 'auth_method');
  const token = values.text('Token');
  if (token === '' && !method) throw new Error('must provide a Vault token or configure a Vault auth method');
  if (token !== '' && method)
    throw new Error('only one of Vault token or Vault auth method can be provided, but not both');
  const rootPath = values.text('RootPKIPath').replace(/^\/+|\/+$/g, '');
  if (rootPath === '') throw new Error('must provide a valid path to a root PKI backend');
  return {
    address: values.text('Address', 'https://127.0.0.1:8200').replace(/\/+$/, ''),
    token,
    login: method && loginOf(method),
    rootPath,
    namespace: values.text('Namespace'),
    rootNamespace: values.text('RootPKINamespace') || values.text('Namespace'),
    tls: {
      caFile: values.text('CAFile'),
      caPath: values.text('CAPath'),
      certFile: values.text('CertFile'),
      keyFile: values.text('KeyFile'),
    },
    serverName: values.text('TLSServerName'),
    skipsVerification: values.flag('TLSSkipVerify'),
  };
}

/** Returns the files from which an AppRole login reads parameters, by parameter. As in Consul, given values take precedence. */
export function loginFilesOf(login: VaultLogin | undefined): ReadonlyMap<string, string> {
  if (login?.type !== 'approle') return new Map();
  const values = new SettingValues(login.params);
  const missing = ['role_id', 'secret_id'].filter((name) => values.text(name) === '');
  const files = missing.map((name) => [name, values.text(`${name}_file_path`).trim()] as const);
  return new Map(files.filter(([, path]) => path !== ''));
}

function loginOf(method: Readonly<Record<string, unknown>>): VaultLogin {
  const values = new SettingValues(method);
  const type = values.text('Type');
  const mountPath = values.text('MountPath') || values.text('mount_path', type);
  return { type, mountPath, params: values.members('Params') ?? {} };
}
