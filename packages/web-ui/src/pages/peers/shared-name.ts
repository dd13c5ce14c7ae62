import { DEFAULT_NAME } from '../../shell/tenant';

export interface SharedName {
  readonly namespace: string;
  readonly service: string;
}

/** A peering names a service outside the default namespace as `default/<namespace>/<service>`. */
export function sharedName(name: string, hasTenants: boolean): SharedName {
  const [, namespace, service] = (hasTenants && /^default\/([^/]+)\/(.+)$/.exec(name)) || [];
  return namespace && service ? { namespace, service } : { namespace: DEFAULT_NAME, service: name };
}

export const sharedText = ({ namespace, service }: SharedName): string =>
  namespace === DEFAULT_NAME ? service : `${namespace}/${service}`;
