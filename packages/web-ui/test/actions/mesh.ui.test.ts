import { describeActions } from '../harness/actions';

const exact = (source, { name }) => `/v1/connect/intentions/exact?source=${source}&destination=${name}`;
const intend = (scene, source, rule) => scene.api(`PUT ${exact(source, scene)}`, rule);
const setDefaults = ({ api, name }, Protocol) =>
  api('PUT /v1/config', { Kind: 'service-defaults', Name: name, Protocol });
const register = ({ api, name }) =>
  api('PUT /v1/catalog/register', { Node: 'n', Address: '10.0.0.1', Service: { Service: name } });
const rules = ({ name }) =>
  `service "${name}" { policy = "write" intentions = "write" }\nnode_prefix "" { policy = "read" }`;

const INTENTION = {
  rules,
  arrange: (scene) => intend(scene, 'web', { Action: 'allow', Description: 'first' }),
  path: ({ name }) => `intentions?filter=${name}`,
  read: (scene) => scene.api(`GET ${exact('web', scene)}`),
  meanwhile: {
    change: (scene) => intend(scene, 'web', { Action: 'deny', Description: 'theirs' }),
    says: 'Somebody else has changed this intention',
    stored: { Action: 'deny', Description: 'theirs' },
  },
};

const ENTRY = {
  rules,
  isShared: true,
  arrange: async (scene) => {
    await register(scene);
    await setDefaults(scene, 'http');
    await setDefaults(scene, 'grpc');
  },
  path: ({ name }) => `services/${name}/routing?entry=service-defaults`,
  read: ({ api, name }) => api(`GET /v1/config/service-defaults/${name}`),
  meanwhile: {
    change: (scene) => setDefaults(scene, 'tcp'),
    says: /somebody else|written again|changed again/i,
    stored: { Protocol: 'tcp' },
  },
};

const PEERING = {
  rules: 'peering = "write"',
  read: ({ api, name }) => api(`GET /v1/peering/${name}`),
};
const invite = ({ api, name }) => api('POST /v1/peering/token', { PeerName: name });

describeActions([
  {
    ...INTENTION,
    title: 'create an intention by HTTP path',
    arrange: (scene) => setDefaults(scene, 'http'),
    begin: async ({ click, dialog, name }) => {
      await click('New intention');
      await dialog.getByLabel('From').fill('web');
      await dialog.getByLabel('To', { exact: true }).fill(name);
      await click('By HTTP path');
      await dialog.getByLabel('Path', { exact: true }).fill('/');
      await click('Add a rule');
      const second = dialog.getByRole('group', { name: 'Rule 2' });
      await second.getByLabel('Decision').selectOption('deny');
      await second.getByLabel('Path', { exact: true }).fill('/admin');
      await click('Move up');
    },
    confirm: 'Save',
    done: {
      says: 'by request: deny /admin*, allow /*',
      stored: {
        Permissions: [
          { Action: 'deny', HTTP: { PathPrefix: '/admin' } },
          { Action: 'allow', HTTP: { PathPrefix: '/' } },
        ],
      },
    },
    meanwhile: { ...INTENTION.meanwhile, says: 'This intention exists already.' },
  },
  {
    ...INTENTION,
    title: 'edit an intention, while another one of its destination changes',
    isShared: true,
    begin: async (scene) => {
      await scene.click(`Actions for web → ${scene.name}`, 'Edit');
      await scene.dialog.getByLabel('Description').fill('mine');
      await intend(scene, 'other', { Action: 'deny' });
    },
    confirm: 'Save',
    done: { says: ': allowed', stored: { Action: 'allow', Description: 'mine' } },
  },
  {
    ...INTENTION,
    title: 'delete an intention that the filter shows alone',
    arrange: async (scene) => {
      await intend(scene, 'web', { Action: 'allow' });
      await intend(scene, '*', { Action: 'deny' });
    },
    path: ({ name }) => `intentions?filter=web+${name}`,
    begin: async ({ click, dialog, name, namespace }) => {
      await click(`Actions for web → ${name}`, 'Delete');
      await dialog.getByText(`any service${namespace ? ` in ${namespace}` : ''} → ${name}, deny`).waitFor();
    },
    confirm: 'Delete',
    done: { says: 'The intention is deleted', stored: undefined },
  },
  {
    ...INTENTION,
    title: 'deny a call in the topology',
    arrange: async (scene) => {
      await register(scene);
      await INTENTION.arrange(scene);
    },
    path: ({ name }) => `services/${name}/topology?call=from:web`,
    begin: ({ click, name }) => click(`Deny web → ${name}`),
    confirm: 'Deny',
    done: { says: ': denied', stored: { Action: 'deny', Description: 'first' } },
  },
  {
    ...ENTRY,
    title: 'save a configuration entry',
    begin: async ({ page, name }) => {
      await page.locator('.cm-content').getByText('grpc').waitFor();
      await page
        .locator('.cm-content')
        .fill(JSON.stringify({ Kind: 'service-defaults', Name: name, Protocol: 'http2' }));
    },
    confirm: ({ page }) => page.getByRole('button', { name: 'Save', exact: true }).dispatchEvent('click'),
    done: { says: 'is saved', stored: { Protocol: 'http2' } },
  },
  {
    ...ENTRY,
    title: 'delete a configuration entry',
    begin: ({ click }) => click('Delete'),
    confirm: 'Delete',
    done: { says: 'is deleted', stored: undefined },
  },
  {
    ...ENTRY,
    title: 'undo the change of a configuration entry',
    path: (scene) => `${ENTRY.path(scene)}&view=compare`,
    begin: ({ click }) => click('Undo this change'),
    confirm: 'Undo',
    done: { says: /^(Restored|Undid|Undone)/, stored: { Protocol: 'http' } },
  },
  {
    ...PEERING,
    title: 'invite a cluster',
    path: 'peers',
    begin: async ({ click, dialog, name }) => {
      await click('Invite a cluster');
      await dialog.getByLabel('Name of the other cluster').fill(name);
    },
    confirm: 'Generate the token',
    done: { says: 'Give this token to the other cluster', stored: { State: 'PENDING' } },
    meanwhile: 'A new token is also the way to repeat an invitation.',
  },
  {
    ...PEERING,
    title: 'remove a peering on its page',
    arrange: invite,
    path: ({ name }) => `peers/${name}`,
    begin: ({ click }) => click('Remove'),
    confirm: 'Remove',
    done: { says: 'Invite a cluster', stored: undefined },
    meanwhile: {
      change: async (scene) => {
        await scene.api(`DELETE /v1/peering/${scene.name}`);
        await invite(scene);
      },
      says: 'Somebody else has replaced this peering',
      stored: { State: 'PENDING' },
    },
  },
]);
