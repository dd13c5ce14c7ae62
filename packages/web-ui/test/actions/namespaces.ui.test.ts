import { eventually } from '@tribune/testkit';
import { describeActions, type Scene } from '../harness/actions';

const OPERATOR = 'operator = "write" acl = "read"';
const create = ({ api, name }: Scene, Description = 'first') => api('PUT /v1/namespace', { Name: name, Description });
const path = ({ name }: Scene) => `namespaces?filter=${name}`;
const describedAs = async ({ api, name }: Scene) => (await api(`GET /v1/namespace/${name}`))?.Description;
const overwritten = { change: (scene: Scene) => create(scene, 'theirs'), stored: 'theirs' };

describeActions(
  [
    {
      title: 'create a namespace',
      rules: OPERATOR,
      path,
      begin: async ({ click, dialog, name }) => {
        await click('New namespace');
        await dialog.getByLabel('Name', { exact: true }).fill(name);
        await dialog.getByLabel('Description').fill('mine');
      },
      confirm: 'Create',
      read: describedAs,
      done: { says: 'was created', stored: 'mine' },
      meanwhile: { ...overwritten, says: 'exists already' },
    },
    {
      title: 'edit a namespace',
      isShared: true,
      rules: OPERATOR,
      arrange: create,
      path,
      begin: async ({ click, dialog, name }) => {
        await click(`Actions for ${name}`, 'Edit');
        await dialog.getByLabel('Description').fill('mine');
      },
      confirm: 'Save',
      read: describedAs,
      done: { says: 'was saved', stored: 'mine' },
      meanwhile: { ...overwritten, says: 'Somebody else has changed this namespace' },
    },
    {
      title: 'delete a namespace',
      rules: OPERATOR,
      arrange: create,
      path,
      begin: ({ click, name }) => click(`Actions for ${name}`, 'Delete'),
      confirm: 'Delete',
      read: describedAs,
      done: { says: 'was deleted.', stored: undefined },
      meanwhile: { ...overwritten, says: 'Somebody else has changed this namespace' },
    },
    {
      title: 'restore a namespace, with a double click that acts once',
      rules: OPERATOR,
      arrange: async (scene) => {
        await create(scene);
        await scene.api(`PUT /v1/kv/rate?ns=${scene.name}`, 'high');
        await scene.api(`DELETE /v1/namespace/${scene.name}`);
      },
      path,
      begin: async ({ click, dialog, name }) => {
        await click('Undo a deletion');
        await dialog.getByLabel('Name').fill(name);
      },
      confirm: async ({ dialog, page }) => {
        const sent: string[] = [];
        page.on('request', (request) => request.method() === 'PUT' && sent.push(request.url()));
        await dialog.getByRole('button', { name: 'Restore' }).dblclick();
        await dialog.getByText(/was restored|cannot be restored/).waitFor();
        expect(sent).toHaveLength(1);
      },
      read: async (scene) => [await describedAs(scene), await scene.api(`GET /v1/kv/rate?raw&ns=${scene.name}`)],
      done: { says: 'was restored', stored: ['first', 'high'] },
      meanwhile: { ...overwritten, says: 'another namespace has its name now', stored: ['theirs', undefined] },
    },
  ],
  {
    prepare: async (api) => {
      await api('PUT /v1/operator/tenancy', { Enabled: true });
      // A secondary datacenter learns of it by replication.
      await eventually('tenancy is enabled', () => api('GET /v1/namespaces'));
    },
  },
);
