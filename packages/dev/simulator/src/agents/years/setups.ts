import type * as X509 from '@tribune/formats/x509';
import type { Cluster } from '../cluster';
import { companyAuthority, MockVault, VAULT, x509Of } from '../mock-vault';

/** A way to run the CA. */
export interface Setup {
  /** Prepares another root, and returns the configuration that selects it. */
  readonly nextRoot: () => Promise<object>;
  readonly vault?: MockVault;
}

/** The root is rotated inside Vault, so the configuration stays the same. */
async function inVault(cluster: Cluster, newIssuer: () => Promise<X509.Issuer>): Promise<Setup> {
  const vault = new MockVault(cluster, await newIssuer());
  const nextRoot = async (): Promise<object> => {
    vault.issuer = await newIssuer();
    return VAULT;
  };
  return { vault, nextRoot };
}

const builtIn = (Config: object): object => ({ Provider: 'consul', Config });

export const SETUPS = {
  vault: (cluster) => inVault(cluster, () => companyAuthority(cluster)),
  // Such a root also rotates by itself, after 360 days.
  'built-in': (cluster) =>
    Promise.resolve({
      nextRoot: () => Promise.resolve(builtIn({ PrivateKey: x509Of(cluster).newPrivateKey(), RootCertTTL: '9600h' })),
    }),
  'vault-path-length': (cluster) => inVault(cluster, () => companyAuthority(cluster, { pathLength: 1 })),
  async 'vault-intermediate'(cluster) {
    const issuer = await companyAuthority(cluster, { pathLength: 2 });
    return inVault(cluster, () => companyAuthority(cluster, { issuer }));
  },
  async 'company-intermediate'(cluster) {
    const issuer = await companyAuthority(cluster);
    const nextRoot = async (): Promise<object> => {
      const { privateKey, certificate } = await companyAuthority(cluster, { issuer, pathLength: 1 });
      return builtIn({ PrivateKey: privateKey, RootCert: certificate });
    };
    return { nextRoot };
  },
} satisfies Record<string, (cluster: Cluster) => Promise<Setup>>;

export type SetupName = keyof typeof SETUPS;
export const SETUP_NAMES = Object.keys(SETUPS) as readonly SetupName[];
