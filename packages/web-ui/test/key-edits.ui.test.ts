import { readFile } from 'node:fs/promises';
import { chooseFile, editorOf, typeValue } from './harness/key-pages';
import { Stage } from './harness/stage';

let stage: Stage;
let api, page, writer;
beforeAll(async () => {
  stage = await Stage.open(undefined, 'node_meta { ring = "canary" }');
  [api, page] = [stage.api(), stage.page];
  const rules =
    'key_prefix "" { policy = "write" } key_prefix "mixed/kept/" { policy = "read" } key "part/secret" { policy = "deny" }';
  writer = await stage.tokenWith('writer', rules);
  await api('PUT /v1/kv/prod/a', 'one');
  await api('PUT /v1/kv/prod/a', 'two');
  await api('PUT /v1/config', { Kind: 'key-rules', Name: 'prod', Keys: 'prod/', NeedsApproval: true });
  await api('PUT /v1/config', { Kind: 'key-rules', Name: 'numbers', Keys: 'numbers/', Schema: { type: 'number' } });
});
afterEach(() => stage.checkPages());
afterAll(() => stage.close());

const show = (path) => stage.show(path, writer);
const says = (text) => stage.explaining(() => page.getByText(text).filter({ visible: true }).first().waitFor());
const stored = (key) => api(`GET /v1/kv/${key}?raw&stored`);
const keysIn = (folder) => api(`GET /v1/kv/${folder}?keys`);

async function click(...names) {
  const usable = page.locator('dialog[open], body:not(:has(dialog[open]))');
  for (const name of names) await usable.getByRole('button', { name, exact: true }).first().click();
}

async function rename(to) {
  await page.getByLabel('New name').fill(to);
  await click('Rename');
}

async function exported() {
  const [file] = await Promise.all([page.waitForEvent('download'), click('Export')]);
  return JSON.parse(await readFile(await file.path(), 'utf8')).map(({ value }) => atob(value));
}

describe('on an agent that is a canary', () => {
  async function startRollout(key) {
    await api(`PUT /v1/kv/${key}`, 'pool=5');
    await api(`PUT /v1/key-change/propose/${key}?first=ring=canary`, 'pool=BAD');
    expect(await api(`GET /v1/kv/${key}?raw`)).toBe('pool=BAD');
    await show(`kv/${key}/edit`);
    await says('Only clients with ring=canary have a new value');
  }

  test('the editor has the stored value, also after the rollback', async () => {
    await startRollout('edited/a');
    expect(await editorOf(page).innerText()).toBe('pool=5');
    await click('Roll back', 'Roll back');
    await page.getByText('Only clients with').waitFor({ state: 'detached' });
    await editorOf(page).click();
    await page.keyboard.type(' timeout=10');
    await page.keyboard.press('Control+s');
    await says('Saved edited/a');
    expect(await stored('edited/a')).toBe('pool=5 timeout=10');
  });

  test('export, copy and flags use the stored value', async () => {
    await startRollout('copied/a');
    await click('More', 'Copy to another key…');
    await page.getByLabel('New key').fill('copied/b');
    await click('Copy');
    await says('Copied to');
    await show('kv/copied/');
    await click('More');
    expect(await exported()).toEqual(['pool=5', 'pool=5']);
    await page.getByRole('table').getByRole('link', { name: 'a', exact: true }).click();
    await says('Only clients with');
    await click('More', 'Change flags…');
    await says('Canary rollout');
    await page.getByRole('dialog').getByLabel('Flags').fill('1');
    await click('Save');
    await says('Flags are 1');
    expect(await api('GET /v1/kv/copied/a?raw')).toBe('pool=5');
  });

  test('a save asks before it ends the rollout', async () => {
    await startRollout('ended/a');
    await typeValue(page, 'pool=6');
    await click('Save');
    await says('End the canary rollout of a?');
    expect(await stored('ended/a')).toBe('pool=5');
    await click('Save');
    await says('The canary rollout has ended');
    expect(await api('GET /v1/kv/ended/a?raw')).toBe('pool=6');
  });
});

test('without acl:read, authors can be told apart, and any two versions can be compared', async () => {
  const { AccessorID } = await api('GET /v1/acl/token/self');
  await api('PUT /v1/kv/versions?message=first', 'red');
  await api(`PUT /v1/kv/versions?message=second&flags=3&token=${writer}`, 'green');
  await api('PUT /v1/kv/versions?message=third', 'blue');
  await show('kv/versions/edit');
  const version = (message) => page.locator('aside li', { hasText: message });
  await version('first')
    .getByText(`token ${AccessorID.slice(0, 8)}`)
    .waitFor();
  await version('second').getByText('The user').click();
  await version('first').getByText('Compare with revision').click();
  await says('The flags change from 0 to 3');
  await page.locator('mark').first().waitFor();
  expect(await page.locator('main [role=group] code').allInnerTexts()).toEqual(['red', 'green']);
  await api('DELETE /v1/kv/versions?message=gone');
  await api('PUT /v1/kv/versions', 'again');
  await version('gone').getByText('deleted, revision').click();
  await page.getByRole('button', { name: 'Restore this version', disabled: true }).waitFor();
});

test('a refused rename says why', async () => {
  await api('PUT /v1/kv/moved/a', 'text');
  await show('kv/moved/a/edit');
  await click('More', 'Rename…');
  for (const [to, reason] of [
    ['numbers/a', 'breaks the rule "numbers"'],
    ['prod/b', "prod/b changes only with the approval of a second token. Propose that on the key's own page"],
    ['mixed/kept/a', "lacks permission 'key:write'"],
    ['moved//a', 'must not contain two slashes in a row'],
    ['moved/a%20b', 'an escape such as %20'],
  ]) {
    await rename(to);
    await says(reason);
  }
  expect(await keysIn('moved')).toEqual(['moved/a']);
});

test.each([
  ['prod/', 'has keys that need approval'],
  ['mixed/', "lacks permission 'key:write'"],
])('a refused deletion of %s says why', async (folder, reason) => {
  await api('PUT /v1/kv/mixed/kept/a', 'x');
  await show(`kv/${folder}`);
  await click('More', 'Delete…');
  await page.getByRole('dialog').waitFor();
  await click('Delete');
  await says(reason);
});

test('a new key is refused under a name that would change, and keeps its format during a visit to another page', async () => {
  await show('kv/create');
  await click('Binary');
  await typeValue(page, 'de ad be ef');
  for (const [name, reason] of [
    ['/cfg/x', 'must not begin with a slash'],
    ['dots/sub/../x', 'must not have "." or ".."'],
  ]) {
    await page.getByLabel('Key: slashes').fill(name);
    await click('Create');
    await says(reason);
  }
  await page.getByLabel('Key: slashes').fill('bytes/');
  await page
    .getByRole('link', { name: /^Services/ })
    .first()
    .click();
  await page.goBack();
  await click('Create');
  await says('Created bytes/');
  expect((await api('GET /v1/kv/bytes/'))[0].Value).toBe('3q2+7w==');
  await page.getByRole('navigation', { name: 'Keys' }).getByRole('link', { name: 'bytes' }).click();
  await says('This prefix is also a key with a value');
});

test('a folder with two slashes does not stand for its parent', async () => {
  await api(
    'PUT /v1/txn',
    ['odd/a', 'odd//b'].map((Key) => ({ KV: { Verb: 'set', Key } })),
  );
  await show('kv/odd/');
  await page.getByRole('table').getByRole('link', { name: '/', exact: true }).click();
  await says('This name cannot be opened');
  expect(await page.getByRole('button', { name: 'More', exact: true }).count()).toBe(0);
});

const manyKeys = (folder, length, value) => Object.fromEntries(Array.from({ length }, (_, at) => [folder + at, value]));

test('an import can have more keys and bytes than an ordinary transaction', async () => {
  await show('kv/imported/?do=import');
  await chooseFile(page, manyKeys('imported/', 500, 'x'.repeat(1_500)));
  await click('Import 500 keys');
  await says('Imported 500 keys');
  expect(await keysIn('imported/')).toHaveLength(500);
});

test('no other file can be chosen while an import runs', async () => {
  const { promise: isSeen, resolve: release } = Promise.withResolvers<void>();
  await show('kv/slow/?do=import');
  await page.route('**/v1/txn*', (route) => isSeen.then(() => route.continue()), { times: 1 });
  await chooseFile(page, { 'slow/a': '1' });
  await click('Import 1 key');
  await page.locator('input[type=file]:disabled').waitFor();
  release();
  await says('Imported 1 key');
});

test('the former page does not take the address of the next one for its own', async () => {
  const asked: string[] = [];
  const note = (request) => asked.push(new URL(request.url()).pathname);
  await stage.show('nodes');
  await page.locator('[data-row]').first().waitFor();
  page.on('request', note);
  await page.evaluate(() => {
    history.pushState(null, '', '/ui/eu-central/kv/prod/');
    dispatchEvent(new PopStateEvent('popstate'));
  });
  await page.locator('main a[href*="/kv/prod/a"]').first().waitFor();
  page.off('request', note);
  expect(asked.filter((path) => path.endsWith('/prod'))).toEqual([]);
});

test('an import that is refused writes nothing', async () => {
  await show('kv/numbers/?do=import');
  await chooseFile(page, { 'numbers/a': '1', 'numbers/b': 'two', 'numbers/c': '3' });
  await click('Import 3 keys');
  await says('Nothing was imported: the value of "numbers/b" breaks the rule');
  await chooseFile(page, manyKeys('numbers/', 4, '1'.repeat(400_000)));
  await click('Import 4 keys');
  await says(/Nothing was imported: .* more than one transaction can write/);
  await says('Split the file');
  expect(await keysIn('numbers/')).toBeUndefined();
});

test('an export that would lack keys asks first', async () => {
  for (const key of ['a', 'secret']) await api(`PUT /v1/kv/part/${key}`, key);
  await show('kv/part/');
  await click('More', 'Export');
  await says('Export only 1 key?');
  expect(await exported()).toEqual(['a']);
});

test('flags and an undo of a key that needs approval are proposed, and the approver sees the flags', async () => {
  await show('kv/prod/a/edit?view=compare');
  await says('A second token has to approve changes.');
  await click('Undo this change', 'Propose');
  await says('The user wants another value');
  await click('Withdraw', 'Withdraw');
  await page.getByText('The user wants').waitFor({ state: 'detached' });
  await click('More', 'Change flags…');
  await page.getByRole('dialog').getByLabel('Flags').fill('99');
  await click('Propose');
  await says('The user wants other flags');
  await click('Approve');
  await says('The flags change from 0 to 99. The value is the same.');
  expect(await api('GET /v1/kv/prod/a')).toMatchObject([{ Flags: 0, Value: btoa('two') }]);
});

test('the approval of a canary value says that only the canaries get it', async () => {
  await api('PUT /v1/kv/staged', 'one');
  await api('PUT /v1/config', { Kind: 'key-rules', Name: 'staged', Keys: 'staged', NeedsApproval: true });
  await api('PUT /v1/key-change/propose/staged?first=ring=canary', 'two');
  await show('kv/staged/edit');
  await click('Approve');
  await says('A canary value reaches only the canaries');
  await click('Approve');
  await says('Approved. The canary rollout has started');
  expect(await stored('staged')).toBe('one');
});

test('the undo of a lock says that it has written nothing', async () => {
  await api('PUT /v1/kv/locked', 'x');
  const { ID } = await api('PUT /v1/session/create', { NodeChecks: [] });
  await api(`PUT /v1/kv/locked?acquire=${ID}`, 'x');
  await show('kv/locked/edit?view=compare');
  await click('Undo this change', 'Undo');
  await says('Nothing was written');
});

test('a search says that there are more hits, and finds them', async () => {
  await api(
    'PUT /v1/txn',
    Array.from({ length: 120 }, (_, at) => ({ KV: { Verb: 'set', Key: `big/k${at}` } })),
  );
  await show('kv/');
  await page.getByLabel('Search keys and values').fill('big/k');
  await says('100 keys so far');
  await click('Find more');
  await says('120 keys match');
});

test('a new value has the line breaks that were pasted, and only the spaces that were typed', async () => {
  await show('kv/create?key=lines.yaml');
  await editorOf(page).click();
  await editorOf(page).evaluate((editor) => {
    const event = new Event('paste', { bubbles: true, cancelable: true });
    const getData = (type) => (type === 'text/plain' ? 'a:\r\n  b: 1' : '');
    editor.dispatchEvent(Object.assign(event, { clipboardData: { getData } }));
  });
  await page.keyboard.type('\n  c: 2\n');
  await click('Create');
  await says('Created');
  expect(await stored('lines.yaml')).toBe('a:\r\n  b: 1\r\n  c: 2\r\n');
});
