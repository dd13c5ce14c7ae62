import { installSecurely, managementShell } from '../../src/kubernetes/own-chart';
import { CHECKLIST, CHECKLIST_SETTINGS, WORKERS } from '../../src/lab/checklist';
import { Kubernetes } from '../../src/lab/kubernetes/cluster';
import { agentImage } from '../../src/lab/kubernetes/images';
import { prints, type Shell } from '../../src/lab/shell';

const POD = 'tribune-server-0';
const VALUES = `--set server.requireSeparateNodes=false --set-json 'server.config=${JSON.stringify({ ...CHECKLIST_SETTINGS, ...WORKERS })}'`;

let kubernetes: Kubernetes;
let shell: Shell;
beforeAll(async () => {
  kubernetes = await Kubernetes.start({ nodes: 1, images: [await agentImage()] });
  await installSecurely(kubernetes, (block) => block.replace('helm install', `helm install ${VALUES}`));
  shell = await managementShell(kubernetes);
});
afterAll(() => kubernetes.dispose());

test.each(Object.entries(CHECKLIST))('%s', async (_, check) => {
  const log = (): Promise<string> => kubernetes.run(`kubectl -n tribune logs ${POD}`);
  await check({ shell, log, address: await kubernetes.addressOf('tribune', POD), caFile: '/tribune/tls/ca.crt' });
});

test('its keys and the registrations of a client agent outlast a loss of power', async () => {
  const client = await managementShell(kubernetes, 'daemonset/tribune-client');
  await client.run('tribune kv put color blue; tribune services register -name db -address 10.1.0.1');
  const [node] = kubernetes.nodes;
  await node!.losePower();
  await node!.boot();
  await prints(
    client,
    'tribune kv get color; tribune watch -type=service -service=db -passingonly=true',
    /^blue[^]*10\.1\.0\.1/,
  );
  await prints(shell, 'tribune operator autopilot state', /^Healthy: +true/);
});
