import { invalidArgument } from '../api/api-error';
import type { PageOptions, Revisioned } from '../api/catalog';
import { safeFromWire, type Uint64 } from './wire-fields';

/* These convert the fields that all lists have in common. */

interface WirePage {
  readonly pageSize: number;
  readonly pageToken: string;
}

interface WireResult {
  readonly revision: Uint64;
  readonly filteredByAcls: boolean;
}

interface WireList extends WireResult {
  readonly nextPageToken: string;
  readonly totalSize: number;
  readonly missingPermission?: string | null | undefined;
}

export const pageToWire = ({ page }: PageOptions): WirePage => ({
  pageSize: page?.size ?? 0,
  pageToken: page?.token ?? '',
});

export function pageFromWire({ pageSize: size, pageToken: token }: WirePage): PageOptions {
  if (size > 0) return { page: { size, token } };
  if (token) throw invalidArgument('page_size', 'is needed with a page_token');
  return {};
}

export const listToWire = ({ revision, isFiltered, missingPermission, page }: Revisioned<unknown>) => ({
  revision,
  filteredByAcls: isFiltered,
  missingPermission,
  nextPageToken: page?.nextToken || undefined,
  totalSize: page?.totalSize || undefined,
});

export function resultFromWire<T>(wire: WireResult, value: T): Revisioned<T> {
  const revision = safeFromWire(wire.revision, 'revision');
  return wire.filteredByAcls ? { revision, value, isFiltered: true } : { revision, value };
}

export function listFromWire<T>(wire: WireList, value: T): Revisioned<T> {
  const { nextPageToken: nextToken, totalSize, missingPermission } = wire;
  const result = resultFromWire(wire, value);
  const list = missingPermission ? { ...result, missingPermission } : result;
  return totalSize > 0 ? { ...list, page: { nextToken, totalSize } } : list;
}
