import type { Account, Client } from './account';
import { RECENT_MS } from './accounts';

/** What some requests have recently cost. A row without a client, a machine or a route stands for all others. */
export interface CostRow {
  readonly client: Client | undefined;
  readonly machine: string | undefined;
  readonly route: string | undefined;
  /** Seconds of cost per second. */
  cost: number;
  requestsPerSecond: number;
  waiting: number;
}

const ROWS_MAX = 10;
/** Cheaper rows are not named, so that the metrics of a quiet cluster have no labels that come and go. */
const COST_MIN = 0.0001;

/**
 * Returns the costliest accounts, and the sum of the rest. A client that is spread over many machines gets a row for all that
 * are not named, so it is found even if each of them is cheap.
 */
export function ranking(accounts: Iterable<Account>, waitingOf: (account: Account) => number): readonly CostRow[] {
  const [named, others] = costliest([...accounts].map((account) => rowOf(account, waitingOf(account))));
  const byClient = new Map<Client | undefined, CostRow>();
  for (const row of others) byClient.set(row.client, add(byClient.get(row.client) ?? emptyRow(row.client), row));
  const [rows, rest] = costliest([...named, ...byClient.values()]);
  return rows.length === 0 ? [] : [...rows, rest.reduce(add, emptyRow(undefined))];
}

function costliest(rows: CostRow[]): [named: CostRow[], others: CostRow[]] {
  rows.sort((a, b) => b.cost - a.cost);
  const named = rows.slice(0, ROWS_MAX).filter(({ cost }) => cost >= COST_MIN);
  return [named, rows.slice(named.length)];
}

const rowOf = (account: Account, waiting: number): CostRow => ({
  client: account.client,
  machine: account.machine.name,
  route: `${account.verb} ${account.route}`,
  cost: account.spent / 1_000 / RECENT_MS,
  requestsPerSecond: (account.requests * 1_000) / RECENT_MS,
  waiting,
});

const emptyRow = (client: Client | undefined): CostRow => ({
  ...{ client, machine: undefined, route: undefined },
  ...{ cost: 0, requestsPerSecond: 0, waiting: 0 },
});

function add(sum: CostRow, row: CostRow): CostRow {
  sum.cost += row.cost;
  sum.requestsPerSecond += row.requestsPerSecond;
  sum.waiting += row.waiting;
  return sum;
}
