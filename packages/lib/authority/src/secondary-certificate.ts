import type { Clock } from '@tribune/platform';
import { authoritySettings, type AuthorityConfiguration, type CertificateRoot } from '@tribune/model';
import { judgedBy } from './issuing-chain';
import type { RemoteProvider, RootNames } from './remote-authority';
import { signedBy, verifiedChain } from './verified-chain';

export interface SecondaryOrder {
  readonly names: RootNames;
  /** PEM: the secondary's key, and its signing request. */
  readonly publicKey: string;
  readonly root: CertificateRoot;
  readonly config: AuthorityConfiguration['config'];
  readonly initial: AuthorityConfiguration;
}

const REQUEST = /-----BEGIN CERTIFICATE REQUEST-----[^-]+-----END CERTIFICATE REQUEST-----/;
/** A secondary waits for seven seconds. */
const PROVIDER_MS_MAX = 5_000;

/** Has the provider's root sign a secondary's CA. That needs the shortest path length, and Consul's secondaries accept no other. */
export function secondaryCertificate(provider: RemoteProvider, order: SecondaryOrder, clock: Clock): Promise<string> {
  return new Promise((resolve, reject) => {
    const timer = clock.setTimer(PROVIDER_MS_MAX, () => reject(new Error('it did not respond in time')));
    sign(provider, order, clock)
      .finally(() => timer.cancel())
      .then(resolve, reject);
  });
}

async function sign(provider: RemoteProvider, order: SecondaryOrder, clock: Clock): Promise<string> {
  const { names, publicKey, root, config, initial } = order;
  const [csr] = REQUEST.exec(publicKey) ?? [];
  if (csr === undefined) throw new Error("the secondary's servers must be upgraded for that");
  const remote = await provider.open(config, names, { mayCreate: false, initial });
  if (judgedBy(root, remote.certificate).problem !== undefined)
    throw new Error('it has another root now, which `connect ca set-config` activates');
  const ttlMs = authoritySettings(config).intermediateTtlMs;
  const signed = await signedBy(remote, { ...names, csr, ttlMs, pathLength: 0 }, clock.wallMs());
  return verifiedChain(signed, root, clock.wallMs()).belowRoot;
}
