import type { CheckServiceNode } from '@tribune/model';
import { localName } from '@tribune/tenancy';
import type { RowChange } from './row-changes';
import type { ShownRow } from './values';

/** What a query demands of its instances. */
export interface Demands {
  readonly onlyPassing: boolean;
  /** A tag behind `!` must be missing. */
  readonly tags: readonly string[];
  readonly ignoredChecks: readonly string[];
  /** The keys of the metadata that it compares. */
  readonly nodeMeta?: readonly string[];
  readonly serviceMeta?: readonly string[];
  /** The instances are those of this peer. */
  readonly peer?: string;
}

/** The conditions travel in a header. */
const LENGTH_MAX = 2_048;

/**
 * Encodes a query's demands for one result. Its reader need not be allowed to read the query, so the text has only the tags, keys and
 * checks that the result shows. Each parameter allows a change, and the empty text allows none.
 */
export function encodeConditions(demands: Demands, instances: readonly CheckServiceNode[]): string {
  if (instances.length === 0) return '';
  const { onlyPassing, tags, ignoredChecks, nodeMeta = [], serviceMeta = [], peer } = demands;
  const shown = new Set(instances.flatMap(({ checks }) => checks.map(({ checkId }) => localName(checkId))));
  const ignored = ignoredChecks.filter((id) => shown.has(id));
  const forbidsTags = tags.some((tag) => tag.startsWith('!'));
  const text = new URLSearchParams([
    ['status', onlyPassing ? 'passing' : 'warning'],
    ...ignored.map((id) => ['ignore', id]),
    ['tags', forbidsTags ? 'fewer' : 'any'],
    ...tags.flatMap((tag) => (tag.startsWith('!') ? [] : [['keep', tag.toLowerCase()]])),
    ...nodeMeta.map((key) => ['nodeMeta', key]),
    ...serviceMeta.map((key) => ['serviceMeta', key]),
    ...(peer ? [['peer', peer]] : []),
  ] as [string, string][]).toString();
  return text.length > LENGTH_MAX ? '' : text;
}

/** Tells which changes of its instances a stored selection outlasts. */
export class Conditions {
  private readonly parameters: URLSearchParams;

  constructor(encoded: string) {
    this.parameters = new URLSearchParams(encoded);
  }

  get peer(): string {
    return this.parameters.get('peer') ?? '';
  }

  /** @param newStatusOf returns the worst status of the checks that a node or instance has gained */
  select<Item extends readonly ShownRow[]>(
    items: readonly Item[],
    changeOf: (row: ShownRow) => RowChange,
    newStatusOf: (row: ShownRow) => string | undefined,
  ): readonly Item[] {
    const isWell = (row: ShownRow): boolean =>
      this.allowStatus(newStatusOf(row)) &&
      ((changeOf(row).status ?? row.status) === row.status ||
        this.allowStatus(changeOf(row).status) ||
        this.parameters.has('ignore', localName(row.checkId!)));
    const hasTags = (row: ShownRow): boolean => {
      const { tags } = changeOf(row);
      return !tags || this.allowTags(lowerCased(row.tags ?? []), lowerCased(tags));
    };
    return items.filter((rows) =>
      rows.every((row) => hasTags(row) && isWell(row) && this.allowMeta(row, changeOf(row))),
    );
  }

  private allowMeta({ service, meta: before }: ShownRow, { meta: after = before }: RowChange): boolean {
    const { parameters } = this;
    const kept =
      parameters.size > 0 ? parameters.getAll(service ? 'serviceMeta' : 'nodeMeta') : Object.keys(before ?? {});
    return kept.every((key) => after?.[key] === before?.[key]);
  }

  private allowStatus(status: string | undefined): boolean {
    return !status || status === 'passing' || this.parameters.has('status', status);
  }

  private allowTags(before: ReadonlySet<string>, after: ReadonlySet<string>): boolean {
    const { parameters } = this;
    const kept = parameters.has('tags') ? new Set(parameters.getAll('keep')) : before;
    return kept.isSubsetOf(after) && (parameters.has('tags', 'any') || after.isSubsetOf(before));
  }
}

const lowerCased = (tags: readonly string[]): ReadonlySet<string> => new Set(tags.map((tag) => tag.toLowerCase()));
