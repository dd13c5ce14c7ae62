import { DEFAULT_NAME, localName, tenantOf } from '@tribune/tenancy';
import type { Surroundings } from '../surroundings';
import type { WantedUpstream } from '../upstream/upstream';

/** The feature gate for proxies that answer DNS themselves, so that names are found while no server can be reached. */
const GATE = 'localized-dns';
const DNS_NAME = /^[\w.-]+$/;

/** The names for which a proxy answers with the virtual addresses of an upstream: in full, as `consul-dataplane` asks for them, and short. */
export function answeredNames(
  { service, peer }: Pick<WantedUpstream, 'service' | 'peer'>,
  { configuration, sources }: Surroundings,
): readonly string[] {
  if (!configuration.isOpen(GATE) || !DNS_NAME.test(localName(service))) return [];
  const { partition, namespace } = tenantOf(service);
  const name = `${localName(service).toLowerCase()}.virtual`;
  const place = `${namespace}.ns.${partition}.ap.${sources.datacenter}.dc`;
  // A short name means the namespace `default` of the proxy's partition.
  const isShort = namespace === DEFAULT_NAME && configuration.isOwn(service);
  const [full, short] = peer ? [`${name}.${peer}.peer.${place}`, `${name}.${peer}`] : [`${name}.${place}`, name];
  return (sources.dnsDomains ?? ['consul']).flatMap((domain) =>
    [full, ...(isShort ? [short] : [])].map((one) => `${one}.${domain}`),
  );
}

/** Whom such a proxy asks for all other names. */
export const askedForOthers = ({ configuration, sources }: Surroundings): readonly string[] =>
  configuration.isOpen(GATE) ? (sources.dnsRecursors ?? []) : [];
