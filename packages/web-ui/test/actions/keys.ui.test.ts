import { describeActions } from '../harness/actions';
import { chooseFile, editorOf, typeValue } from '../harness/key-pages';

/** A second person, who proposes. The parameter wins over the header with the management token. */
const OTHER = '55555555-5555-4555-8555-555555555555';
const CHANGED = 'was changed by somebody else';
const REPLACED = 'is no longer the one with the ID';

const put = ({ api, name }, value, key = 'a') => api(`PUT /v1/kv/${name}/${key}`, value);
const indexOf = async ({ api, name }) => (await api(`GET /v1/kv/${name}/a`))[0].ModifyIndex;
const propose = ({ api, name }, value, query = '') =>
  api(`PUT /v1/key-change/propose/${name}/a?token=${OTHER}${query}`, value);
const stage = (scene, value) => propose(scene, value, '&first=node=server-1');
const withdraw = ({ api, name }) => api(`PUT /v1/key-change/withdraw/${name}/a`);
const addRule = ({ api, name }) =>
  api('PUT /v1/config', { Kind: 'key-rules', Name: name, Keys: `${name}/`, NeedsApproval: true });

/** The stored keys and their changes in one line, such as `a=one b=two#7 waiting:three`. */
async function read({ api, name }): Promise<string> {
  const entries = (await api(`GET /v1/kv/${name}/?recurse&stored`)) ?? [];
  const changes = await api(`GET /v1/key-changes?prefix=${name}/`);
  return [
    ...entries.map(
      ({ Key, Value, Flags }) => `${Key.slice(name.length + 1)}=${atob(Value)}${Flags ? `#${Flags}` : ''}`,
    ),
    ...changes.map(({ State, Value }) => `${State}:${Value === null ? 'deletion' : atob(Value)}`),
  ].join(' ');
}

const onKey = {
  rules: ({ name }) => `key_prefix "${name}/" { policy = "write" }`,
  arrange: (scene) => put(scene, 'one'),
  path: ({ name }) => `kv/${name}/a/edit`,
  read,
};
const onFolder = { ...onKey, path: ({ name }) => `kv/${name}/` };
const overwritten = (says = CHANGED) => ({ change: (scene) => put(scene, 'theirs'), says, stored: 'a=theirs' });

/** Returns the revision of the first of two versions. */
async function twoVersions(scene): Promise<number> {
  await put(scene, 'one');
  const first = await indexOf(scene);
  await put(scene, 'two');
  return first;
}

async function guarded(scene): Promise<void> {
  await put(scene, 'one');
  await addRule(scene);
}

const afterRules = ({ page }) => page.getByText('A second token has to approve changes.').waitFor();
const save = ({ page }) => page.keyboard.press('Control+s');
const fromMenu = (item, label, text) => async (scene) => {
  await scene.click('More', item);
  await scene.dialog.getByLabel(label).fill(text.replace('*', scene.name));
};

const writes = [
  {
    ...onKey,
    title: 'create a key',
    arrange: undefined,
    path: ({ name }) => `kv/${name}/create?key=${name}/a`,
    begin: ({ page }) => typeValue(page, 'mine'),
    confirm: 'Create',
    done: { says: 'Created', stored: 'a=mine' },
    meanwhile: overwritten('There is already a key'),
  },
  {
    ...onKey,
    title: 'save a value',
    begin: ({ page }) => typeValue(page, 'mine'),
    confirm: save,
    done: { says: 'Saved', stored: 'a=mine' },
    meanwhile: overwritten('Your text is still here'),
  },
  {
    ...onKey,
    title: 'change the flags',
    begin: fromMenu('Change flags…', 'Flags', '7'),
    confirm: 'Save',
    done: { says: 'Flags are 7', stored: 'a=one#7' },
    meanwhile: overwritten(),
  },
  {
    ...onKey,
    title: 'copy a key',
    begin: fromMenu('Copy to another key…', 'New key', '*/b'),
    confirm: 'Copy',
    done: { says: 'Copied to', stored: 'a=one b=one' },
    meanwhile: {
      change: (scene) => put(scene, 'theirs', 'b'),
      says: 'There is already a key',
      stored: 'a=one b=theirs',
    },
  },
  {
    ...onKey,
    title: 'rename a key',
    begin: fromMenu('Rename…', 'New name', '*/b'),
    confirm: 'Rename',
    done: { says: 'Renamed to', stored: 'b=one' },
    meanwhile: overwritten(),
  },
  {
    ...onKey,
    title: 'delete a key',
    begin: ({ click }) => click('More', 'Delete…'),
    confirm: 'Delete',
    done: { says: 'Deleted by', stored: '' },
    meanwhile: overwritten(),
  },
  {
    ...onFolder,
    title: 'delete a folder',
    begin: ({ click, dialog }) => click('More', 'Delete…').then(() => dialog.waitFor()),
    confirm: 'Delete',
    done: { says: ({ name }) => `Deleted ${name}/`, stored: '' },
    meanwhile: { change: (scene) => put(scene, 'theirs', 'b'), says: CHANGED, stored: 'a=one b=theirs' },
  },
  {
    ...onFolder,
    title: 'import a file',
    path: ({ name }) => `kv/${name}/?do=import`,
    async begin({ page, name }) {
      await chooseFile(page, { [`${name}/a`]: 'mine', [`${name}/b`]: 'new' });
      await page.getByRole('list', { name: 'What will happen' }).waitFor();
    },
    confirm: 'Import 2 keys',
    done: { says: 'Imported 2 keys', stored: 'a=mine b=new' },
    meanwhile: overwritten('Nothing was imported'),
  },
];

const restores = [
  {
    ...onKey,
    title: 'restore a version',
    arrange: twoVersions,
    path: ({ name, arranged }) => `kv/${name}/a/edit?view=compare&revision=${arranged}`,
    begin: ({ click }) => click('Restore this version'),
    confirm: 'Restore',
    done: { says: 'Restored a', stored: 'a=one' },
    meanwhile: overwritten(),
  },
  {
    ...onKey,
    title: 'undo the creation of a key',
    path: ({ name }) => `kv/${name}/a/edit?view=compare`,
    begin: ({ click }) => click('Undo this change'),
    confirm: 'Undo',
    done: { says: 'Deleted a', stored: '' },
    meanwhile: overwritten(),
  },
  {
    ...onKey,
    title: 'restore a deleted key',
    arrange: (scene) => put(scene, 'one').then(() => scene.api(`DELETE /v1/kv/${scene.name}/a`)),
    begin: ({ click }) => click('Restore'),
    confirm: 'Restore',
    done: { says: 'Restored a', stored: 'a=one' },
    meanwhile: overwritten(),
  },
  {
    ...onFolder,
    title: 'undo a change in a folder',
    arrange: twoVersions,
    begin: ({ click, dialog }) => click('Undo').then(() => dialog.waitFor()),
    confirm: 'Undo',
    done: { says: 'Undone: 1 key', stored: 'a=one' },
    meanwhile: overwritten('has changed since'),
  },
  {
    ...onFolder,
    title: 'restore a folder, with a double click',
    arrange: twoVersions,
    path: ({ name }) => `kv/${name}/?do=restore`,
    begin: ({ page }) => page.getByRole('button', { name: 'Restore 1 key' }).waitFor(),
    confirm: ({ page }) => page.getByRole('button', { name: 'Restore 1 key' }).dblclick(),
    done: { says: 'Restored 1 key', stored: 'a=one' },
    meanwhile: overwritten('Somebody has changed the keys meanwhile'),
  },
];

const proposedByOther = {
  change: (scene) => propose(scene, 'theirs'),
  says: 'Another change of',
  stored: 'a=one waiting:theirs',
};
const proposal = {
  ...onKey,
  arrange: (scene) => guarded(scene).then(() => propose(scene, 'two')),
  meanwhile: {
    change: (scene) => withdraw(scene).then(() => propose(scene, 'three')),
    says: REPLACED,
    stored: 'a=one waiting:three',
  },
};
const rollout = {
  ...onKey,
  arrange: (scene) => put(scene, 'one').then(() => stage(scene, 'two')),
  meanwhile: {
    change: (scene) => withdraw(scene).then(() => stage(scene, 'three')),
    says: REPLACED,
    stored: 'a=one staged:three',
  },
};

const changes = [
  {
    ...onKey,
    title: 'propose a value',
    arrange: guarded,
    begin: (scene) => afterRules(scene).then(() => typeValue(scene.page, 'mine')),
    confirm: 'Propose',
    done: { says: 'Proposed.', stored: 'a=one waiting:mine' },
    meanwhile: proposedByOther,
  },
  {
    ...onKey,
    title: 'propose a deletion',
    arrange: guarded,
    begin: (scene) => afterRules(scene).then(() => scene.click('More', 'Delete…')),
    confirm: 'Propose',
    done: { says: 'Proposed.', stored: 'a=one waiting:deletion' },
    meanwhile: proposedByOther,
  },
  {
    ...proposal,
    title: 'approve in the inbox',
    path: ({ name }) => `approvals?filter=${name}`,
    begin: ({ click }) => click('Select all 1', 'Approve selected'),
    confirm: 'Approve',
    done: { says: /^Approved$/, stored: 'a=two' },
  },
  {
    ...proposal,
    title: 'withdraw a proposal',
    begin: ({ click }) => click('Withdraw'),
    confirm: 'Withdraw',
    done: { says: /^Withdrawn$/, stored: 'a=one' },
  },
  {
    ...onKey,
    title: 'start a rollout',
    async begin({ page, click, dialog }) {
      await typeValue(page, 'mine');
      await click('Canary rollout…');
      await dialog.getByLabel('Clients').fill('node=server-1');
    },
    confirm: 'Start rollout',
    done: { says: 'have a new value from', stored: 'a=one staged:mine' },
    meanwhile: overwritten('has changed meanwhile'),
  },
  {
    ...rollout,
    title: 'release a canary value',
    begin: ({ click }) => click('Release to all'),
    confirm: 'Release to all',
    done: { says: 'Released to all clients', stored: 'a=two' },
  },
  {
    ...rollout,
    title: 'roll back a canary value',
    begin: ({ click, page }) =>
      editorOf(page)
        .getByText('one')
        .waitFor()
        .then(() => click('Roll back')),
    confirm: 'Roll back',
    done: { says: 'All clients have the same value', stored: 'a=one' },
  },
];

describeActions([...writes, ...restores, ...changes], {
  prepare: (api) => api('PUT /v1/acl/token', { SecretID: OTHER, Policies: [{ Name: 'global-management' }] }),
});
