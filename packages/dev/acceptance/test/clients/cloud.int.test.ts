import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { eventually, freePort, ProcessCluster, TRIBUNE, UNSECURED, UNVARIED } from '@tribune/testkit';
import { describeClient, installed, pythonPackages, run, RunningClient } from '../../src/client-program';
import { Kubernetes } from '../../src/lab/kubernetes/cluster';

/** The command gets none of this machine's credentials or proxies. */
async function tribune(words, variables = {}) {
  const env = { HOME: '/nonexistent', TRIBUNE_CLOUD_METADATA: 'off', ...variables };
  return (await promisify(execFile)(process.execPath, [TRIBUNE, ...words], { env })).stdout;
}
const discovered = async (query) => (await tribune(['discover', query])).trim().split('\n').sort();

describeClient('moto as EC2 and ECS', ['python3'], () => {
  let moto: RunningClient;
  let query: string;
  let expected;
  beforeAll(async () => {
    const packages = await pythonPackages('moto-5', ['moto[ec2]==5.*', 'flask', 'flask-cors']);
    const environment = { ...packages, AWS_EC2_METADATA_DISABLED: 'true' };
    const port = await freePort();
    const endpoint = `http://127.0.0.1:${port}`;
    moto = new RunningClient('python3', ['-m', 'moto.server', '-H', '127.0.0.1', '-p', String(port)], { environment });
    await eventually('moto', async () => (await fetch(`${endpoint}/moto-api/`)).ok);
    expected = JSON.parse(
      await run('python3', [join(__dirname, 'programs/aws_servers.py'), endpoint], { environment }),
    );
    query = `provider=aws region=eu-west-1 tag_key=role tag_value=server access_key_id=a secret_access_key=b endpoint=${endpoint}`;
  });
  afterAll(() => moto?.stop());

  test('running instances with the tag are found on all pages', async () => {
    expect(await discovered(query)).toEqual(expected.private.sort());
    // moto draws public addresses at random, so two instances can get the same one. It is listed once.
    expect(await discovered(`${query} addr_type=public_v4`)).toEqual([...new Set<string>(expected.public)].sort());
  });

  test('tasks with the tag are found', async () => {
    expect(await discovered(`${query} service=ecs`)).toEqual(expected.tasks.sort());
  });
});

describeClient('the API server of Kubernetes', process.getuid?.() === 0 ? ['micromamba'] : ['root'], () => {
  test('ready pods with the label are found', async () => {
    const cluster = await Kubernetes.start({ nodes: 0, images: [] });
    const pods = '/api/v1/namespaces/default/pods';
    const addPod = async (name, app, podIP, status, annotations = {}) => {
      const spec = {
        nodeName: 'node1',
        containers: [{ name: 'a', image: 'a', ports: [{ name: 'serf', containerPort: 9301 }] }],
      };
      await cluster.api.create(pods, { metadata: { name, labels: { app }, annotations }, spec });
      const conditions = [{ type: 'Ready', status }];
      await cluster.api.change(`${pods}/${name}/status`, {
        status: { phase: 'Running', podIP, podIPs: [{ ip: podIP }], conditions },
      });
    };
    try {
      await addPod('plain', 'consul', '10.1.0.1', 'True');
      await addPod('named', 'consul', '10.1.0.2', 'True', { 'consul.hashicorp.com/auto-join-port': 'serf' });
      await addPod('unready', 'consul', '10.1.0.3', 'False');
      await addPod('other', 'web', '10.1.0.4', 'True');
      const query = 'provider=k8s kubeconfig=kubeconfig label_selector="app in (consul)"';
      expect(await cluster.run('tribune discover "$1" | sort', query)).toBe('10.1.0.1\n10.1.0.2:9301\n');
    } finally {
      await cluster.dispose();
    }
  });
});

describeClient('Azurite as Azure Blob Storage', ['npm'], () => {
  test('snapshots are saved with the key of an account, rotated and restored', async () => {
    const folder = await installed('azurite-3', (target) =>
      run('npm', ['install', '--prefix', target, '--ignore-scripts', 'azurite@3', '@azure/storage-blob@12.26.0']),
    );
    const [port, key] = [await freePort(), randomBytes(32).toString('base64')];
    const endpoint = `http://127.0.0.1:${port}/shop`;
    const flags = [
      '--blobHost=127.0.0.1',
      `--blobPort=${port}`,
      '--inMemoryPersistence',
      '--disableTelemetry',
      '--skipApiVersionCheck',
    ];
    const program = join(folder, 'node_modules/.bin/azurite-blob');
    const azurite = new RunningClient(program, flags, { environment: { AZURITE_ACCOUNTS: `shop:${key}` } });
    const cluster = await ProcessCluster.start({ servers: 1, ...UNSECURED, ...UNVARIED, clientAgents: 0 });
    const [{ http, ports }] = cluster.servers;
    const variables = {
      AZURE_STORAGE_SERVICE_ENDPOINT: endpoint,
      AZURE_STORAGE_KEY: key,
      CONSUL_HTTP_ADDR: `127.0.0.1:${ports.http}`,
    };
    const snapshot = (...words) => tribune(['snapshot', ...words], variables);
    try {
      await eventually('Azurite', async () => azurite.output.includes('successfully listens'));
      const create = `const { ContainerClient, StorageSharedKeyCredential } = require('@azure/storage-blob');
        new ContainerClient('${endpoint}/backups', new StorageSharedKeyCredential('shop', '${key}')).create()`;
      await run(process.execPath, ['-e', create], { cwd: folder });
      for (const value of ['1', '2', '3']) {
        await http.send('PUT', '/v1/kv/a', value);
        await snapshot(
          'agent',
          '-interval=0',
          '-retain=2',
          '-azure-blob-account-name=shop',
          '-azure-blob-container-name=backups',
        );
      }
      expect((await snapshot('list', 'azure://shop/backups')).match(/\.snap/g)).toHaveLength(2);
      await http.send('PUT', '/v1/kv/a', '4');
      await snapshot('restore', 'azure://shop/backups');
      expect((await http.send('GET', '/v1/kv/a?raw')).text).toBe('3');
      variables.AZURE_STORAGE_KEY = randomBytes(32).toString('base64');
      await expect(snapshot('list', 'azure://shop/backups')).rejects.toThrow('403');
    } finally {
      await Promise.all([azurite.stop(), cluster.dispose()]);
    }
  });
});
