import { unscoped, type StoredName } from '@tribune/tenancy';

/** Entries of this kind say what an Envoy has rejected of its configuration, named by {@link rejectionName}. */
export const PROXY_REJECTION = 'proxy-rejection';

export interface ProxyRejection {
  readonly node: StoredName;
  /** Id of the instance that is the proxy. */
  readonly proxy: StoredName;
  readonly resources: readonly RejectedResource[];
}

/** Envoy goes on with what it had before. */
export interface RejectedResource {
  /** `clusters`, `endpoints`, `listeners` or `routes`. */
  readonly kind: string;
  readonly name: string;
  /** In the words of Envoy. */
  readonly reason: string;
}

export const rejectionName = ({ node, proxy }: Pick<ProxyRejection, 'node' | 'proxy'>): StoredName =>
  unscoped(JSON.stringify([node, proxy]).toLowerCase());
