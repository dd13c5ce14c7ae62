import { X509Certificate } from 'node:crypto';
import type { AddressGuard } from '@tribune/platform';
import { RemoteJson } from '@tribune/platform/remote-json';
import type { Identity, Verifier } from './identity';
import { jose } from './jose';
import type { KubernetesConfig } from './method-config';

const NAMES = ['namespace', 'name', 'uid'] as const;
/** Overrides the name of the service account. */
const SERVICE_NAME = 'consul.hashicorp.com/service-name';

const struct = {
  kind: 'struct',
  members: Object.fromEntries(NAMES.map((name) => [name, { kind: 'string' }])),
} as const;

interface TokenReview {
  readonly status?: {
    readonly authenticated?: boolean;
    readonly error?: string;
    readonly user?: { readonly username?: string; readonly uid?: string };
  };
}

interface ServiceAccount {
  readonly metadata?: { readonly annotations?: Readonly<Record<string, string>> };
}

/** Auth methods of type `kubernetes`: the token of a service account, which the API server of the cluster verifies. */
export function kubernetesVerifier(config: KubernetesConfig, guard?: AddressGuard): Verifier {
  checkConfig(config);
  const remote = new RemoteJson({ ca: config.CACert }, guard);
  const headers = { Authorization: `Bearer ${config.ServiceAccountJWT}`, 'Content-Type': 'application/json' };
  const host = urlOf(config.Host).replace(/\/$/, '');
  return {
    fields: { serviceaccount: struct as never },
    variables: NAMES.map((name) => `serviceaccount.${name}`),
    async verify(token) {
      if (!isJwt(token)) throw new Error('failed to parse and validate JWT');
      const body = JSON.stringify({ apiVersion: 'authentication.k8s.io/v1', kind: 'TokenReview', spec: { token } });
      const url = `${host}/apis/authentication.k8s.io/v1/tokenreviews`;
      const { namespace, name, uid } = accountOf(
        (await remote.ask(url, { method: 'POST', headers, body })) as TokenReview,
      );
      const path = `${host}/api/v1/namespaces/${encodeURIComponent(namespace)}/serviceaccounts/${encodeURIComponent(name)}`;
      const account = await remote.ask(path, { headers }).catch((error: Error) => {
        throw new Error(`annotation lookup failed: ${error.message}`, { cause: error });
      });
      const override = (account as ServiceAccount).metadata?.annotations?.[SERVICE_NAME];
      return identityOf({ namespace, name: override ?? name, uid });
    },
  };
}

type Account = Readonly<Record<(typeof NAMES)[number], string>>;

const identityOf = (account: Account): Identity => ({
  selectable: { serviceaccount: account },
  variables: new Map(NAMES.map((name) => [`serviceaccount.${name}`, account[name]])),
});

function accountOf({ status = {} }: TokenReview): Account {
  if (status.error) throw new Error(`lookup failed: ${status.error}`);
  if (!status.authenticated) throw new Error('lookup failed: service account jwt not valid');
  const parts = (status.user?.username ?? '').split(':');
  if (parts.length !== 4) throw new Error('lookup failed: unexpected username format');
  const [system, kind, namespace, name] = parts as [string, string, string, string];
  if (system !== 'system' || kind !== 'serviceaccount')
    throw new Error('lookup failed: username returned is not a service account');
  return { namespace, name, uid: status.user?.uid ?? '' };
}

/** As in Kubernetes' own clients, a host without a scheme is reached over HTTPS, and cannot have a path. */
function urlOf(host: string): string {
  const url = /^[^/]+\/?$/.test(host) ? `https://${host}` : host;
  if (URL.canParse(url) && /^https?:$/.test(new URL(url).protocol)) return url;
  throw new Error('Config.Host is not a URL, a host or a host:port pair');
}

function checkConfig({ Host, CACert, ServiceAccountJWT }: KubernetesConfig): void {
  if (Host === '') throw new Error('Config.Host is required');
  if (CACert === '') throw new Error('Config.CACert is required');
  try {
    new X509Certificate(CACert);
  } catch (error) {
    throw new Error(`error parsing kubernetes ca cert: ${(error as Error).message}`, { cause: error });
  }
  if (ServiceAccountJWT === '') throw new Error('Config.ServiceAccountJWT is required');
  if (!isJwt(ServiceAccountJWT)) throw new Error('Config.ServiceAccountJWT is not a valid JWT');
}

function isJwt(token: string): boolean {
  try {
    return token.split('.').length === 3 && jose().decodeProtectedHeader(token).alg !== undefined;
  } catch {
    return false;
  }
}
