// These tests need only the API server, so no pod runs.
import { Kubernetes } from '../../src/lab/kubernetes/cluster';

const CHART = 'deploy/kubernetes/chart';
const [RELEASED] = Object.values<string>(JSON.parse(process.env['TRIBUNE_KUBERNETES']!));
const LAYOUTS = [
  ['combined', 'client.enabled=true,dns.gateways=1'],
  ['apart', 'client.enabled=true,components.enabled=true,components.catalog-api.replicas=1'],
];

let kubernetes;
beforeAll(async () => void (kubernetes = await Kubernetes.start({ nodes: 0, images: [] })));
afterAll(() => kubernetes.dispose());

const objects = (release, kinds) =>
  kubernetes.run(`kubectl get ${kinds} -l app.kubernetes.io/instance=${release} -o json`);
const specsOf = async (release) =>
  JSON.parse(await objects(release, 'services,configmaps')).items.map(({ spec, data }) =>
    spec ? { ...spec, ports: new Set(spec.ports) } : data['agent.json'],
  );

async function expectSecure(release) {
  expect(await objects(release, 'services,statefulsets,daemonsets,deployments')).not.toMatch(/[pP]ort": "?850[02]/);
  for (const role of ['server', 'client']) {
    const file = await kubernetes.run(
      `kubectl get configmap ${release}-${role}-secure -o 'jsonpath={.data.agent\\.json}'`,
    );
    expect(JSON.parse(file)).toMatchObject({
      addresses: { http: '127.0.0.1', grpc: '127.0.0.1' },
      acl: { enabled: true, default_policy: 'deny' },
      tls: { internal_rpc: { verify_server_hostname: true } },
    });
  }
}

async function uninstall(release) {
  await kubernetes.run(`kubectl wait --for=create pvc/data-${release}-server-0; helm uninstall ${release}`);
}

describe.each(LAYOUTS)('with the components %s', (layout, values) => {
  test('a new installation is secure, and stays so with its secrets', async () => {
    const release = `new-${layout}`;
    const secrets = () => kubernetes.run(`kubectl get secret ${release}-secrets -o jsonpath={.data}`);
    const apply = (more = '') => kubernetes.run(`helm upgrade --install ${release} ${CHART} --set ${values}${more}`);
    await apply();
    await expectSecure(release);
    const first = await secrets();
    await expect(apply(',mode=manual')).rejects.toThrow('has mode=secure');
    await kubernetes.run(`kubectl annotate secret ${release}-secrets tribune/domain-`);
    await apply();
    await uninstall(release);
    await expect(apply(',mode=manual')).rejects.toThrow('has mode=secure');
    await expect(apply(',datacenter=east')).rejects.toThrow('certificates for dc1.consul');
    await apply();
    await expectSecure(release);
    expect(await secrets()).toBe(first);
  });

  test('an installation of the previous release stays as it is', async () => {
    const release = `old-${layout}`;
    await kubernetes.run(`helm install ${release} ${RELEASED}/${CHART} --set ${values}`);
    const before = await specsOf(release);
    for (const flags of [
      '--reuse-values',
      '--reset-then-reuse-values',
      `--set ${values}`,
      `--set ${values},mode=manual`,
    ]) {
      await kubernetes.run(`helm upgrade ${release} ${CHART} ${flags}`);
      expect(await specsOf(release)).toEqual(before);
    }
    await expect(kubernetes.run(`helm upgrade ${release} ${CHART} --set ${values},mode=secure`)).rejects.toThrow(
      'has mode=manual',
    );
    await uninstall(release);
    const install = `helm install ${release} ${CHART} --set ${values}`;
    await expect(kubernetes.run(install)).rejects.toThrow('Set the value mode');
    for (const secret of ['', 'own'])
      await expect(kubernetes.run(`${install},mode=secure,secret=${secret}`)).rejects.toThrow('Set mode=manual');
    await kubernetes.run(`${install},mode=manual`);
  });

  test('a tool that only renders the chart must choose', async () => {
    const release = `rendered-${layout}`;
    const render = `helm template ${release} ${CHART} --set ${values}`;
    await expect(kubernetes.run(render)).rejects.toThrow('Set the value mode');
    await expect(kubernetes.run(`${render},mode=Secure`)).rejects.toThrow('must be secure or manual');
    await kubernetes.run(
      `${render},mode=secure,secret=own > first; ${render},mode=secure,secret=own | diff first -; kubectl create -f first`,
    );
    await expectSecure(release);
  });

  test.each([
    ['the previous release', `${RELEASED}/${CHART}`, 'manual', 'secure'],
    ['a secure installation', CHART, 'secure', 'manual'],
  ])('applying the other mode changes no pod and no settings of %s', async (_, chart, own, other) => {
    const release = `kept-${own}-${layout}`;
    const apply = (path, mode) =>
      kubernetes.run(
        `helm template ${release} ${path} --no-hooks --set ${values},mode=${mode},secret=own,components.secret=own | kubectl apply -f -`,
      );
    const settings = async () =>
      JSON.parse(await objects(release, 'statefulsets,daemonsets,deployments,configmaps')).items.map(
        ({ metadata, spec, data }) => [metadata.name, spec ?? data['agent.json']],
      );
    await apply(chart, own);
    const before = await settings();
    const refusal = await apply(CHART, other).catch(String);
    expect(await settings()).toEqual(expect.arrayContaining(before));
    expect(refusal).toContain('field is immutable');
    await apply(CHART, own);
  });
});

test('a new installation with its own TLS settings is not made manual without being asked', async () => {
  await expect(kubernetes.run(`helm install own ${CHART} --set tls.enabled=true`)).rejects.toThrow('set mode=manual');
});
