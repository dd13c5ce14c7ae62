import { REQUEST_CATEGORIES, type RequestCategory } from '@tribune/http-api';
import type { ReadTables } from '@tribune/state-store';
import { controlPlaneRequestLimit, type ControlPlaneRequestLimit } from './kinds/control-plane-request-limit';
import { rateLimit, type GlobalRateLimit } from './kinds/rate-limit';
import { StoredEntries } from './stored-entries';

type Op = 'read' | 'write';

/** One budget: of each client, or of all together. */
export interface LimitRule {
  readonly id: string;
  /** Of the entry. */
  readonly name: string;
  readonly source: 'address' | 'token' | 'all';
  /** Undefined: all of them together. */
  readonly category: RequestCategory | undefined;
  readonly isEnforced: boolean;
  /** Requests per second; undefined: this rule has no limit for such a request. */
  rateOf(request: { readonly op: Op; readonly category: RequestCategory | undefined }): number | undefined;
}

export const LIMIT_KINDS: readonly string[] = [controlPlaneRequestLimit.kind, rateLimit.kind];

export function limitRules(tables: ReadTables): readonly LimitRule[] {
  const entries = new StoredEntries(tables);
  return [
    ...entries.ofKind(controlPlaneRequestLimit).flatMap(rulesOfClients),
    ...entries.ofKind(rateLimit).flatMap(ruleOfAll),
  ];
}

function rulesOfClients(entry: ControlPlaneRequestLimit): readonly LimitRule[] {
  const { Name: name, Mode, Source } = entry;
  if (Mode === 'disabled') return [];
  const source = Source === 'token' ? 'token' : 'address';
  return [undefined, ...REQUEST_CATEGORIES].flatMap((category) => {
    const rates = category === undefined ? entry : entry[category];
    if (!rates || rates.ReadRate + rates.WriteRate === 0) return [];
    const rateOf: LimitRule['rateOf'] = (request) => {
      if (category !== undefined && category !== request.category) return undefined;
      return (request.op === 'read' ? rates.ReadRate : rates.WriteRate) || undefined;
    };
    return [{ id: `${name} ${category}`, name, source, category, isEnforced: Mode === 'enforcing', rateOf } as const];
  });
}

/** Consul's names of RPC services, where they differ from the categories. */
const SERVICES: Readonly<Record<string, RequestCategory>> = { KVS: 'KV' };

function ruleOfAll({ Name: name, config }: GlobalRateLimit): readonly LimitRule[] {
  if (!config) return [];
  const { ReadRate, WriteRate, excludeEndpoints } = config;
  const excluded = new Set(
    (excludeEndpoints ?? []).map((method) => {
      const service = method.split('.')[0]!;
      return SERVICES[service] ?? service;
    }),
  );
  const rateOf: LimitRule['rateOf'] = ({ op, category }) =>
    category !== undefined && excluded.has(category)
      ? undefined
      : ((op === 'read' ? ReadRate : WriteRate) ?? undefined);
  return [{ id: 'all', name, source: 'all', category: undefined, isEnforced: true, rateOf }];
}
