import { Application } from '../../src/kubernetes/application';
import { createApplicationToken, installSecurely, restartOf, withValues } from '../../src/kubernetes/own-chart';
import { Kubernetes } from '../../src/lab/kubernetes/cluster';
import { agentImage } from '../../src/lab/kubernetes/images';

let kubernetes: Kubernetes;
beforeAll(async () => void (kubernetes = await Kubernetes.start({ nodes: 1, images: [await agentImage()] })));
afterAll(() => kubernetes.dispose());

test('`tribune lock` with its default times outlasts eight replacements of the client pod', async () => {
  await installSecurely(kubernetes, (block) => withValues(block, 'server.replicas=1'));
  const application = await Application.start(kubernetes, await createApplicationToken(kubernetes), []);
  for (let round = 0; round < 8; round++) await kubernetes.operate(restartOf('daemonset/tribune-client'));
  await application.expectUndisturbed();
});
