import { freePort } from '@tribune/testkit';
import { Mesh } from '../../src/mesh/mesh';
import { Requests } from '../../src/mesh/requests';

/** `small` has the built-in proxy as its sidecar, `large` has Envoy. They call each other. */
describe('the built-in proxy beside Envoy', () => {
  let mesh: Mesh;
  let toLarge: Requests;
  let toSmall: Requests;

  beforeAll(async () => {
    mesh = await Mesh.start();
    const [large, small] = [await freePort(), await freePort()];
    [toLarge, toSmall] = [new Requests(large), new Requests(small)];
    await mesh.add({ name: 'small', upstreams: { large }, hasBuiltInProxy: true });
    await mesh.add({ name: 'large', upstreams: { small } });
  });
  afterAll(async () => {
    for (const requests of [toLarge, toSmall]) requests.close();
    await mesh.stop();
  });

  it('each reaches the other', async () => {
    await mesh.answers(toLarge, 'large');
    await mesh.answers(toSmall, 'small');
  });

  it('each refuses the other when it is denied', async () => {
    await mesh.entry({ Kind: 'service-intentions', Name: 'large', Sources: [{ Name: 'small', Action: 'deny' }] });
    await mesh.entry({ Kind: 'service-intentions', Name: 'small', Sources: [{ Name: 'large', Action: 'deny' }] });
    // Connections that are open stay open.
    for (const requests of [toLarge, toSmall]) requests.close();
    await mesh.answers(toLarge, 'socket hang up');
    await mesh.answers(toSmall, 'socket hang up');
  });
});
