import { describeActions } from '../harness/actions';

// Each run has a node, and on it an instance of a service, all with the name of the run.
const register = ({ api, name }, Port = 80) =>
  api('PUT /v1/catalog/register', { Node: name, Address: '10.0.0.1', Service: { Service: name, Port } });
const setInstance = ({ api, name }, body) => api(`PUT /v1/catalog/instance/${name}/${name}`, body);
const setNode = ({ api, name }, body) => api(`PUT /v1/catalog/node/${name}`, body);
const overrides = ({ api, name }) => api(`GET /v1/catalog/overrides/${name}`);
const ports = async ({ api, name }) =>
  (await api(`GET /v1/catalog/service/${name}`)).map(({ ServicePort }) => ServicePort);
const drained = (set) => async (scene) => {
  await register(scene);
  await set(scene, { Drain: true });
};

const CHANGED = 'Somebody else has changed or removed';
const otherMaintenance = (set) => ({
  change: (scene) => set(scene, { Maintenance: true, Reason: 'theirs' }),
  says: CHANGED,
  stored: [{ Maintenance: true, Reason: 'theirs', Weight: null }],
});
const otherPort = { change: (scene) => register(scene, 81), says: CHANGED, stored: [81] };

/** The dialog opens when it has read what the write is based on. */
const opening =
  (...buttons) =>
  async ({ click, dialog, name }) => {
    await click(...buttons.map((button) => button.replaceAll('*', name)));
    await dialog.waitFor();
  };
const choosing = (button) => async (scene) => {
  await scene.page.getByLabel(`Select ${scene.name}`).check();
  await scene.page.getByRole('region', { name: 'Selected services' }).getByRole('button', { name: button }).click();
  await scene.dialog.waitFor();
};

const ofService = {
  rules: ({ name }) => `node "${name}" { policy = "read" } service "${name}" { policy = "write" }`,
  arrange: register,
  read: overrides,
  meanwhile: otherMaintenance(setInstance),
};
const onInstancePage = { ...ofService, path: ({ name }) => `services/${name}/instances/${name}/${name}` };
const inServices = { ...ofService, path: ({ name }) => `services?filter=${name}` };
const onNodePage = {
  rules: ({ name }) => `node "${name}" { policy = "write" }`,
  arrange: register,
  path: ({ name }) => `nodes/${name}`,
  read: overrides,
  meanwhile: otherMaintenance(setNode),
};

describeActions([
  {
    ...{ ...onInstancePage, title: 'drain an instance for a day', confirm: 'Drain' },
    begin: async (scene) => {
      await opening('Drain')(scene);
      await scene.dialog.getByLabel('Ends after').fill('1 d');
    },
    done: {
      says: ({ name }) => `${name} on ${name}: drained`,
      stored: [{ Drain: true, DrainUntil: expect.stringMatching(/Z$/) }],
    },
  },
  {
    ...{ ...onInstancePage, title: 'return an instance to service', confirm: 'Return to service' },
    arrange: drained(setInstance),
    begin: opening('Return to service'),
    done: { says: 'in service again', stored: [{ Drain: false }] },
  },
  {
    ...{ ...onInstancePage, title: 'weigh an instance', confirm: 'Set weight' },
    begin: async (scene) => {
      await opening('Weight 1')(scene);
      await scene.dialog.getByLabel('Weight', { exact: true }).fill('7');
    },
    done: { says: 'has weight 7', stored: [{ Weight: 7 }] },
  },
  {
    ...{ ...onInstancePage, title: 'remove an instance', begin: opening('Remove * on *'), confirm: 'Remove' },
    ...{ read: ports, done: { says: ': removed', stored: [] }, meanwhile: otherPort },
  },
  {
    title: 'undo the removal of an instance',
    rules: ({ name }) => `node "server-1" { policy = "write" } service "${name}" { policy = "write" }`,
    arrange: async ({ api, name }) => {
      await api('PUT /v1/agent/service/register', { Name: name });
      await api('PUT /v1/catalog/deregister?lasting', { Node: 'server-1', ServiceID: name });
    },
    path: ({ name }) => `services/${name}/instances/server-1/${name}`,
    begin: ({ page }) => page.getByText('This instance was removed').waitFor(),
    confirm: 'Undo the removal',
    read: async ({ api, name }) => name in (await api('GET /v1/agent/services')),
    done: { says: 'comes back when its agent registers it', stored: true },
    meanwhile: 'It has no dialog: the button belongs to the version on the page, and disappears with it.',
  },
  {
    ...{ ...inServices, title: 'put services into maintenance', confirm: 'Start maintenance' },
    begin: choosing('Maintenance'),
    done: { says: ': in maintenance', stored: [{ Maintenance: true }] },
  },
  {
    ...{ ...inServices, title: 'remove services', begin: choosing('Remove'), confirm: 'Remove' },
    ...{ read: ports, done: { says: ': removed', stored: [] }, meanwhile: otherPort },
  },
  {
    title: 'register a service',
    rules: ({ name }) => `node "server-1" { policy = "read" } service "${name}" { policy = "write" }`,
    arrange: ({ api, name }) => api('PUT /v1/agent/service/register', { Name: name, Port: 1 }),
    path: 'services',
    begin: async (scene) => {
      await opening('Register a service')(scene);
      for (const [label, text] of Object.entries({ Name: scene.name, ID: `${scene.name}-2`, Port: '2' }))
        await scene.dialog.getByLabel(label, { exact: true }).fill(text);
    },
    confirm: 'Register',
    read: ports,
    done: { says: 'is registered with this agent', stored: [1, 2] },
    meanwhile: {
      change: ({ api, name }) => api('PUT /v1/agent/service/register', { Name: name, ID: `${name}-2`, Port: 3 }),
      says: 'This agent already has an instance with the ID',
      stored: [1, 3],
    },
  },
  {
    ...{ ...onNodePage, title: 'drain a node', begin: opening('Drain'), confirm: 'Drain' },
    done: { says: ': drained', stored: [{ ServiceID: '', Drain: true }] },
  },
  {
    ...{ ...onNodePage, title: 'return a node to service', confirm: 'Return to service' },
    arrange: drained(setNode),
    begin: opening('Return to service'),
    done: { says: 'in service again', stored: [{ Drain: false }] },
  },
  {
    ...{ ...onNodePage, title: 'remove a node', begin: opening('Actions for *', 'Deregister'), confirm: 'Remove' },
    ...{ read: ports, done: { says: ': removed', stored: [] }, meanwhile: otherPort },
  },
  {
    title: 'end a session',
    rules: ({ name }) => `session "${name}" { policy = "write" }`,
    arrange: async (scene) => {
      await register(scene);
      return scene.api('PUT /v1/session/create', { Name: scene.name, Node: scene.name, NodeChecks: [] });
    },
    path: ({ name }) => `sessions?filter=${name}`,
    begin: opening('End *'),
    confirm: 'End session',
    read: ({ api, arranged }) => api(`GET /v1/session/info/${arranged.ID}`),
    done: { says: 'has ended', stored: [] },
    meanwhile: 'A session cannot be changed, and no other gets its ID.',
  },
  {
    title: 'delete a prepared query',
    rules: ({ name }) => `query "${name}" { policy = "write" }`,
    arrange: ({ api, name }) => api('POST /v1/query', { Name: name, Service: { Service: 'web' } }),
    path: ({ arranged }) => `queries/${arranged.ID}`,
    begin: opening('Actions for *', 'Delete'),
    confirm: 'Delete',
    read: async ({ api, arranged }) => (await api(`GET /v1/query/${arranged.ID}`))?.[0].Service.Service,
    done: { says: 'was deleted', stored: undefined },
    meanwhile: {
      change: ({ api, name, arranged }) =>
        api(`PUT /v1/query/${arranged.ID}`, { Name: name, Service: { Service: 'db' } }),
      says: 'Somebody else has changed this query',
      stored: 'db',
    },
    withoutNamespace: 'Queries belong to none.',
  },
]);
