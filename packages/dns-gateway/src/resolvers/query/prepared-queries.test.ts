import { silentLogger } from '@tribune/platform';
import type { QueryResult } from '@tribune/protocol';
import { SimClock } from '@tribune/testkit';
import { QueryClient } from './client';
import { FRESH_PER_SECOND, PreparedQueries } from './prepared-queries';

/** The name of the service in each result is what `describe` returns for the client's address. */
function queriesOf(describe: (address: string) => string, more: Partial<QueryResult> = {}) {
  const rest = { instances: [], isSorted: false, dnsTtl: '', datacenter: 'dc1', failovers: 0, ...more };
  const queries = new PreparedQueries(
    async ({ clientAddress = '' }) => ({ revision: 1, value: { service: describe(clientAddress), ...rest } }),
    { clock: new SimClock(), logger: silentLogger },
  );
  return async (sender: string, subnet?: Uint8Array): Promise<string> => {
    const client = new QueryClient(sender, subnet);
    for (;;) {
      const found = queries.lookup('db', client);
      if (found.kind === 'awaited') await found.until;
      else return found.kind === 'known' ? (found.value as QueryResult).service : found.reason;
    }
  };
}

test('each DNS query gets a new result, until too many arrive in a second', async () => {
  let executions = 0;
  const ask = queriesOf(() => String(++executions));
  for (let count = 1; count < 2 * FRESH_PER_SECOND; count++)
    expect(await ask(`10.0.0.${count}`)).toBe(String(Math.min(count, FRESH_PER_SECOND)));
});

test('a query near the client is executed for the subnet, or else for the sender', async () => {
  const ask = queriesOf((address) => address, { isNearClient: true });
  const results = await Promise.all([
    ask('::ffff:10.0.0.1'),
    ask('10.0.0.1', Uint8Array.of(0, 1, 24, 0, 10, 2, 3)),
    ask('10.0.0.1', Uint8Array.of(0, 2, 16, 0, 0xfd, 0)),
  ]);
  expect(results).toEqual(['10.0.0.1', '10.2.3.0', 'fd00::']);
});
