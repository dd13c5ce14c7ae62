import { eventually } from '@tribune/testkit';
import { ComposeProject } from '../../src/containers/compose-project';

describe('deploy/compose/mesh.yaml', () => {
  const project = new ComposeProject(['deploy/compose/mesh.yaml']);
  afterAll(() => project.down());

  it('web reaches api through their sidecars, until it is denied', async () => {
    await project.up();
    const port = await (await project.container('web-machine')).port('8080');
    const answers = (wanted: string): Promise<unknown> =>
      eventually(wanted, async () => (await (await fetch(`http://127.0.0.1:${port}/`)).text()) === wanted);
    await answers('api says hello\n');
    const server = await project.container('server');
    await server.exec('tribune', 'intention', 'create', '-deny', 'web', 'api');
    await answers('api says nothing\n');
  });
});
