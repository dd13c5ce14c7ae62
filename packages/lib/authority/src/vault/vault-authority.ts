import { certificatesIn } from '@tribune/platform';
import { RemoteError } from '@tribune/platform/remote-json';
import {
  authoritySettings,
  loginFilesOf,
  vaultSettings,
  type AuthorityConfiguration,
  type AuthoritySettings,
} from '@tribune/model';
import {
  MissingRoot,
  SkippedLogin,
  type RemoteAccess,
  type RemoteProvider,
  type RemoteRoot,
  type RootNames,
} from '../remote-authority';
import { VaultClient } from './vault-client';
import { loginRequest, spendsSecret } from './vault-login';

type Config = AuthorityConfiguration['config'];

type Names = Omit<RootNames, 'clusterId'>;

/** Logs in, and reads the default issuer of the secrets engine. */
async function open(
  config: Config,
  names: Names,
  { mayCreate, initial, sparesSecrets }: RemoteAccess,
): Promise<RemoteRoot> {
  const { rootPath, login } = vaultSettings(config);
  const ownFiles = initial?.provider === 'vault' ? [...loginFilesOf(vaultSettings(initial.config).login).values()] : [];
  const credentials = login && (await loginRequest(login, ownFiles));
  const skipsLogin = sparesSecrets && credentials && spendsSecret(credentials);
  const vault = await VaultClient.connect(vaultSettings(config), skipsLogin ? undefined : credentials);
  const found = await rootChain(vault, rootPath);
  if (!found && !mayCreate) throw new MissingRoot(`Vault has no CA at ${rootPath}`);
  const chain = found ?? (await createRoot(vault, { rootPath, settings: authoritySettings(config), names }));
  return {
    certificate: chain.join(''),
    async sign({ csr, ttlMs, pathLength, ...own }) {
      if (skipsLogin)
        throw new SkippedLogin(
          `a login could use up the AppRole's secret ID. Make sure that it allows another login, and that its role may update ${rootPath}/root/sign-intermediate`,
        );
      // Vault derives every other path length from its issuer's.
      const limit = pathLength === 0 ? { max_path_length: 0 } : {};
      const request = { ...contentOf(own), csr, ttl: seconds(ttlMs), ...limit };
      return String((await vault.write(`${rootPath}/root/sign-intermediate`, request))['certificate']);
    },
  };
}

export const vaultProvider: RemoteProvider = { name: 'vault', title: 'Vault', open };

/** Keeps the token valid, if it is one that can be renewed. Returns for how many seconds; 0: without end, or there is none to keep. */
export async function renewVaultToken(config: Config): Promise<number> {
  const settings = vaultSettings(config);
  return settings.login ? VaultClient.renewSession(settings) : (await VaultClient.connect(settings)).renewToken();
}

/** From the certificate of the secrets engine to the root; most have only that one. Undefined: it has none yet. */
async function rootChain(vault: VaultClient, rootPath: string): Promise<readonly string[] | undefined> {
  // Before Vault 1.11 the chain of a root that Vault has made is empty.
  for (const name of ['ca_chain', 'ca']) {
    const found = await vault.read(`${rootPath}/cert/${name}`);
    const chain = certificatesIn(String(found?.['certificate'] ?? ''));
    if (chain.length > 0) return chain;
  }
  return undefined;
}

interface NewRoot {
  readonly rootPath: string;
  readonly settings: AuthoritySettings;
  readonly names: Names;
}

async function createRoot(vault: VaultClient, { rootPath, settings, names }: NewRoot): Promise<readonly string[]> {
  const ttl = seconds(settings.rootTtlMs);
  await mount(vault, rootPath, ttl);
  const { certificate } = await vault.write(`${rootPath}/root/generate/internal`, {
    ...contentOf(names),
    ttl,
    key_type: settings.keyType,
    key_bits: settings.keyBits,
  });
  return certificatesIn(String(certificate));
}

/** Makes the secrets engine, unless there is one. Who may only use it may not make one: the next request tells if it is missing. */
async function mount(vault: VaultClient, rootPath: string, ttl: string): Promise<void> {
  const engine = {
    type: 'pki',
    description: 'root certificate of the service mesh',
    config: { max_lease_ttl: ttl, default_lease_ttl: ttl },
  };
  await vault.write(`sys/mounts/${rootPath}`, engine).catch((error: unknown) => {
    const isThere = error instanceof RemoteError && error.message.includes('path is already in use');
    if (!isThere && !(error instanceof RemoteError && error.status === 403)) throw error;
  });
}

const contentOf = ({ commonName, uri }: Names): object => ({
  common_name: commonName,
  uri_sans: uri,
  exclude_cn_from_sans: true,
});

const seconds = (ms: number): string => `${Math.round(ms / 1000)}s`;
