import { generateKeyPairSync } from 'node:crypto';
import { describeActions } from '../harness/actions';

const { publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
const Config = {
  JWTValidationPubKeys: [publicKey.export({ type: 'spki', format: 'pem' })],
  JWTSupportedAlgs: ['ES256'],
};

const rules = ({ namespace }) => (namespace ? `namespace "${namespace}" { acl = "write" }` : 'acl = "write"');
const describeAs = ({ page }, text) => page.getByLabel('Description').fill(text);

/** How each kind of object is created and found. */
const KINDS = {
  token: { place: 'tokens', id: 'AccessorID', given: () => ({ ServiceIdentities: [{ ServiceName: 'web' }] }) },
  policy: { place: 'policies', id: 'ID', given: (Name) => ({ Name, Rules: 'key "a" { policy = "read" }' }) },
  role: { place: 'roles', id: 'ID', given: (Name) => ({ Name, ServiceIdentities: [{ ServiceName: 'web' }] }) },
  'auth-method': {
    place: 'auth-methods',
    id: 'Name',
    given: (Name) => ({ Name, Type: 'jwt', MaxTokenTTL: '1h0m0s', Config }),
  },
};

function about(kind) {
  const { place, id, given } = KINDS[kind];
  const address = ({ arranged }) => `/v1/acl/${kind}/${arranged[id]}`;
  const change = (scene) => scene.api(`PUT ${address(scene)}`, { ...given(scene.name), Description: 'theirs' });
  return {
    rules,
    isShared: kind !== 'auth-method',
    arrange: ({ api, name }) => api(`PUT /v1/acl/${kind}`, { ...given(name), Description: name }),
    path: ({ arranged }) => `access/${place}/${arranged[id]}`,
    read: (scene) => scene.api(`GET ${address(scene)}`),
    meanwhile: { change, says: 'Somebody else has changed this', stored: { Description: 'theirs' } },
  };
}

const edit = (kind) => ({
  ...about(kind),
  title: `edit a ${kind}`,
  begin: (scene) => describeAs(scene, 'mine'),
  // The button is off once the page knows of another change. Until then, the server refuses.
  confirm: ({ page }) => page.getByRole('button', { name: 'Save', exact: true }).dispatchEvent('click'),
  done: { says: 'Saved', stored: ({ name }) => ({ ...KINDS[kind].given(name), Description: 'mine' }) },
});

const remove = (kind) => ({
  ...about(kind),
  title: `delete a ${kind}`,
  begin: ({ click, name }) => click(`Delete ${name}`),
  confirm: 'Delete',
  done: { says: ({ name }) => `${name} deleted`, stored: undefined },
});

const named = async ({ api, name }, list) =>
  (await api(`GET /v1/acl/${list}`)).find(({ Name, Description }) => Name === name || Description === `${name} mine`);

const create = (kind, begin, stored, says = 'already exists') => ({
  title: `create a ${kind}`,
  rules,
  path: `access/${KINDS[kind].place}/create`,
  begin: async (scene) => {
    await scene.page.getByLabel('Name', { exact: true }).fill(scene.name);
    await describeAs(scene, 'mine');
    await begin?.(scene);
  },
  confirm: 'Create',
  read: (scene) => named(scene, KINDS[kind].place),
  done: { says: /(Policy|Role|Auth method) created/, stored: { Description: 'mine', ...stored } },
  meanwhile: {
    change: ({ api, name }) => api(`PUT /v1/acl/${kind}`, { ...KINDS[kind].given(name), Description: 'theirs' }),
    says,
    stored: { Description: 'theirs' },
  },
});

async function enterMethod({ page }) {
  await page.getByLabel('Type').selectOption('jwt');
  await page.getByLabel('Tokens expire after').fill('1d');
  await page.getByRole('textbox', { name: 'Configuration' }).getByText('JWKSURL').waitFor();
  await page.getByRole('textbox', { name: 'Configuration' }).fill(JSON.stringify(Config));
}

const ruleOf = (AuthMethod, BindName) => ({ AuthMethod, BindType: 'service', BindName });
const BINDING = {
  rules,
  arrange: async ({ api, name }) => {
    await api('PUT /v1/acl/auth-method', KINDS['auth-method'].given(name));
    return api('PUT /v1/acl/binding-rule', ruleOf(name, 'first'));
  },
  path: ({ name }) => `access/auth-methods/${name}`,
  read: async ({ api, name }) =>
    (await api(`GET /v1/acl/binding-rules?authmethod=${name}`)).map(({ BindName }) => BindName).sort(),
  meanwhile: {
    change: ({ api, name, arranged }) => api(`PUT /v1/acl/binding-rule/${arranged.ID}`, ruleOf(name, 'theirs')),
    says: 'Somebody else has changed this binding rule',
    stored: ['theirs'],
  },
};
const bindTo =
  (button) =>
  async ({ click, dialog }) => {
    await click(button);
    await dialog.getByLabel('Name').fill('mine');
  };

describeActions([
  ...Object.keys(KINDS).flatMap((kind) => [edit(kind), remove(kind)]),
  create('policy'),
  create('role'),
  create('auth-method', enterMethod, { MaxTokenTTL: '24h0m0s' }, 'This auth method exists already.'),
  {
    title: 'create a token that may read a service',
    rules,
    path: 'access/tokens/create',
    begin: async (scene) => {
      await describeAs(scene, `${scene.name} mine`);
      await scene.page.getByLabel('May read services').fill(scene.name);
      await scene.page.getByLabel('Expires after').fill('1d');
    },
    confirm: 'Create',
    read: (scene) => named(scene, 'tokens'),
    done: {
      says: 'Token created',
      stored: ({ name }) => ({ Policies: [{ Name: `read-service-${name}` }], ExpirationTime: expect.any(String) }),
    },
    meanwhile: {
      change: ({ api, name }) => api('PUT /v1/acl/policy', { Name: `read-service-${name}`, Rules: 'acl = "write"' }),
      says: 'with other rules',
      stored: undefined,
    },
  },
  {
    ...about('token'),
    title: 'clone a token',
    begin: async ({ click, dialog, name }) => {
      await click('Clone');
      await dialog.getByLabel('Description').fill(`${name} mine`);
    },
    confirm: 'Clone',
    read: (scene) => named(scene, 'tokens'),
    done: { says: 'Token created', stored: KINDS.token.given() },
    meanwhile: { ...about('token').meanwhile, stored: undefined },
  },
  {
    ...BINDING,
    title: 'create a binding rule',
    begin: bindTo('New rule'),
    confirm: 'Create',
    done: { says: 'Binding rule saved', stored: ['first', 'mine'] },
    meanwhile: 'A new rule replaces nothing.',
  },
  {
    ...BINDING,
    title: 'edit a binding rule',
    begin: bindTo('Edit rule'),
    confirm: 'Save',
    done: { says: 'Binding rule saved', stored: ['mine'] },
  },
  {
    ...BINDING,
    title: 'delete a binding rule',
    begin: ({ click }) => click('Delete rule'),
    confirm: 'Delete',
    done: { says: 'Binding rule deleted', stored: [] },
  },
]);
