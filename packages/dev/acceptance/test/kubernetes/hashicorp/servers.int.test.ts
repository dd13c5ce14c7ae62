import { eventually, ROOT } from '@tribune/testkit';
import { describeClient, isInstalled } from '../../../src/client-program';
import { ConsulRelease } from '../../../src/kubernetes/consul-release';
import { CONSUL, consulImage, controlPlaneImage, dataPlaneImage } from '../../../src/kubernetes/hashicorp-images';
import { guide } from '../../../src/kubernetes/pages';
import { Kubernetes, PATIENTLY } from '../../../src/lab/kubernetes/cluster';
import { agentImage, versionOf } from '../../../src/lab/kubernetes/images';

const VALUES = [
  'server.replicas=3',
  'server.affinity=',
  'global.acls.manageSystemACLs=true',
  'connectInject.enabled=false',
];
const TO_TRIBUNE = `helm upgrade consul hashicorp/consul -n consul --reuse-values --set global.image=tribune/agent:${versionOf(ROOT)}`;

let kubernetes: Kubernetes;
let release: ConsulRelease;
let token: string;
beforeEach(async () => {
  const images = [
    await agentImage(),
    await controlPlaneImage(),
    await dataPlaneImage(),
    ...(isInstalled(CONSUL) ? [await consulImage()] : []),
  ];
  kubernetes = await Kubernetes.start({ nodes: 1, images });
  release = new ConsulRelease(kubernetes);
});
afterEach(() => kubernetes.dispose());

const curl = async (server: number, path: string, options = ''): Promise<string> =>
  kubernetes.run(
    `curl -sS -m 20 -H 'X-Consul-Token: ${token}' ${options} '${await release.serverAddress(server)}:8500${path}'`,
  );

async function installAndWrite(file: string): Promise<void> {
  await release.install(file, VALUES);
  token = await release.firstToken();
  expect(await curl(0, '/v1/kv/color', '-X PUT -d blue')).toContain('true');
}

/** The catalog names the servers that are there, and no others: sidecars are sent to them. */
async function expectSame(): Promise<void> {
  const isSame = async (): Promise<true> => {
    const addresses = await Promise.all([0, 1, 2].map((number) => release.serverAddress(number)));
    expect(await curl(1, '/v1/kv/color?raw')).toBe('blue');
    expect(JSON.parse(await curl(1, '/v1/status/peers'))).toHaveLength(3);
    expect(JSON.parse(await curl(1, '/v1/catalog/service/consul'))).toMatchObject(
      addresses.map((Address) => ({ Address })),
    );
    return true;
  };
  await eventually('the key, three voters and their addresses', isSame, PATIENTLY);
}

test('three servers crash together and come back with new addresses', async () => {
  await installAndWrite(guide("HashiCorp's chart"));
  const before = await release.serverAddress();
  await kubernetes.nodes[0]!.losePower();
  await kubernetes.nodes[0]!.boot();
  await expectSame();
  expect(await release.serverAddress()).not.toBe(before);
});

describeClient('Consul', [CONSUL], () => {
  beforeEach(() => installAndWrite(''));

  test('goes on while one of its servers is left, and takes the others back', async () => {
    await release.follow(`${TO_TRIBUNE},server.updatePartition=1`);
    expect(await curl(2, '/readyz')).toContain('replaced: consul-consul-server-0');
    expect(await curl(0, '/v1/kv/color?raw')).toBe('blue');
    await release.follow('helm rollback consul -n consul');
    await expectSame();
  });

  test('is replaced by a rolling update, and returns afterwards with the state that it had', async () => {
    await release.follow(TO_TRIBUNE);
    await expectSame();
    await kubernetes.operate(`kubectl -n consul scale statefulset consul-consul-server --replicas=0
      kubectl -n consul wait --for=delete pod/consul-consul-server-{0,1,2} --timeout=2m`);
    await kubernetes.nodes[0]!.run(
      'for log in /var/lib/volumes/*/raft; do mv $log $log.tribune; mv $log.consul $log; done',
    );
    await release.follow('helm rollback consul -n consul');
    await expectSame();
  });
});
