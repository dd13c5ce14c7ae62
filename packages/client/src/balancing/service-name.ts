import { TribuneError } from '../errors';

/** What a name such as `web.service` means; the same as in DNS. */
export interface ServiceName {
  readonly service: string;
  readonly tag?: string;
  readonly datacenter?: string;
  readonly namespace?: string;
  readonly partition?: string;
}

type Place = Pick<ServiceName, 'datacenter' | 'namespace' | 'partition'>;

const PARTS = new Map<string, keyof Place>([
  ['ns', 'namespace'],
  ['ap', 'partition'],
  ['dc', 'datacenter'],
]);

/**
 * `[TAG.]NAME.service[.DATACENTER][.consul]` or `[TAG.]NAME.service[.NAMESPACE.ns][.PARTITION.ap][.DATACENTER.dc][.consul]`;
 * undefined if it is another host.
 */
export function serviceNameFrom(hostname: string): ServiceName | undefined {
  const labels = hostname.replace(/\.$/, '').split('.');
  if (labels.length > 2 && labels.at(-1) === 'consul') labels.pop();
  const at = labels.lastIndexOf('service', 2);
  if (at < 1 || labels.includes('')) return undefined;
  const [service, tag] = labels.slice(0, at).reverse();
  const place = placeFrom(labels.slice(at + 1));
  return place && { service: service!, tag, ...place };
}

function placeFrom(labels: readonly string[]): Place | undefined {
  if (labels.length === 1) return { datacenter: labels[0] };
  const place: { -readonly [Part in keyof Place]: string } = {};
  for (let at = 0; at < labels.length; at += 2) {
    const part = PARTS.get(labels[at + 1] ?? '');
    if (!part || part in place) return undefined;
    place[part] = labels[at];
  }
  return place;
}

export function noInstance({ service, tag, datacenter, namespace, partition }: ServiceName): TribuneError {
  const places = Object.entries({ namespace, partition, datacenter }).filter(([, name]) => name);
  const where = places.map(([part, name]) => ` in ${part} "${name}"`).join('');
  const which = tag ? ` with the tag "${tag}"` : '';
  return new TribuneError('NOT_FOUND', `No healthy instance of "${service}"${which}${where}`);
}
