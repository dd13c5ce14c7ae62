import { LOCAL } from '@tribune/pipeline';
import { CATALOG_METHODS } from './methods';
import { pipedApi } from './piped-api';

test('a prepared query has a deadline, although its definition is read at once', async () => {
  const here = (call) => ({
    async executeQuery() {
      await call.read({ topics: [] }, LOCAL);
      return 'answered without a deadline';
    },
  });
  const parts = {
    pipeline: (call) => call.handle(() => 'definition'),
    deadlines: { limit: () => Promise.resolve('limited') },
  };
  const api = pipedApi(CATALOG_METHODS, { here }, { token: () => '', sender: { node: '', address: '' } }, parts);
  expect(await api.executeQuery({ query: 'best' })).toBe('limited');
});
