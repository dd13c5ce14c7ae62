import { createAuthorizer, parseRules, UNLIMITED, type Authorizer } from '@tribune/acl';
import { systemClock } from '@tribune/platform';
import { LocalState } from '@tribune/testkit';
import { createQueryResources, QueryRun } from '../../../core/queries/query-run';
import { readCursor } from './cursor';
import { Needle } from './needle';
import { cursorAreas, searchPage } from './search';
import { SearchScope } from './search-scope';

let state: LocalState;
beforeAll(() => {
  state = new LocalState(systemClock);
  const value = Buffer.from('x');
  for (let at = 0; at < 30; at++)
    state.apply({
      type: 'kv',
      operation: { verb: 'set', key: `${at % 3 === 0 ? 'own' : 'other'}/${at}`, value, flags: 0n },
    });
});
afterAll(() => state.stop());

const rulesOf = (text: string, enableKeyListPolicy: boolean): Authorizer =>
  createAuthorizer([{ id: 'p', name: 'p', rules: parseRules(text) }], { defaultPolicy: 'deny', enableKeyListPolicy });

/** All pages; each ends as soon as it may. */
async function hurried(authorizer: Authorizer) {
  const found: string[] = [];
  let pages = 0;
  let cursor = '';
  do {
    const scope = new SearchScope(state.view.tables, authorizer, [new Needle('/1')], new Set(['keys']));
    const run = new QueryRun(createQueryResources({ queryTimeMs: 60_000, replyBytesMax: 0 }), () => true);
    const from = cursor === '' ? undefined : readCursor(cursor, cursorAreas(false));
    const page = await searchPage(scope, { limit: 50, cursor: from, pageMs: 0 }, run);
    found.push(...page.findings.map((finding) => ('Key' in finding ? finding.Key : '')));
    cursor = page.cursor;
    pages++;
  } while (cursor !== '');
  return { found, pages };
}

test('pages that had no time for everything make progress, also among keys that the token may not read', async () => {
  const all = ['1', '10', '11', '13', '14', '16', '17', '19'].map((at) => `other/${at}`);
  const own = ['12', '15', '18'].map((at) => `own/${at}`);
  expect(await hurried(UNLIMITED)).toEqual({ found: [...all, ...own], pages: 31 });
  expect(await hurried(rulesOf('key_prefix "own/" { policy = "read" }', false))).toEqual({ found: own, pages: 11 });
});

test('with enable_key_list_policy, only keys that the token may list are found', async () => {
  const rules = 'key_prefix "other/" { policy = "read" } key_prefix "own/" { policy = "list" }';
  expect((await hurried(rulesOf(rules, true))).found).toEqual(['own/12', 'own/15', 'own/18']);
});
