import { generateKeyPairSync, verify } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { kubernetesAccess } from '../credentials/kubernetes';
import { discover } from '../discovery/discover';
import { MockService } from '../testing';

let mock: MockService;
let home: string;
beforeEach(async () => {
  mock = await new MockService().start();
  home = mkdtempSync(join(tmpdir(), 'cloud-'));
});
afterEach(() => {
  mock.stop();
  rmSync(home, { recursive: true });
});

function file(name, content) {
  writeFileSync(join(home, name), typeof content === 'string' ? content : JSON.stringify(content), { mode: 0o700 });
  return join(home, name);
}
const requestsTo = (path) => mock.requests.filter((request) => request.path.endsWith(path));

describe('aws', () => {
  const environment = () => ({
    AWS_CONFIG_FILE: join(home, 'config'),
    AWS_SHARED_CREDENTIALS_FILE: join(home, 'keys'),
    AWS_ENDPOINT_URL: mock.url,
    AWS_EC2_METADATA_SERVICE_ENDPOINT: mock.url,
  });
  // The SDK reads these from the process.
  beforeEach(() => {
    process.env.AWS_EC2_METADATA_SERVICE_ENDPOINT = mock.url;
    delete process.env.AWS_EC2_METADATA_DISABLED;
  });
  const QUERY = 'provider=aws tag_key=role tag_value="a server"';
  const KEYS = 'region=eu-west-1 access_key_id=own secret_access_key=x';
  const instance = (n) => `<item><privateIpAddress>10.0.0.${n}</privateIpAddress><ipAddress>192.0.2.${n}</ipAddress>
    <networkInterfaceSet><item><privateIpAddress>10.9.9.9</privateIpAddress>
    <ipv6AddressesSet><item><ipv6Address>2001:db8::${n}</ipv6Address></item></ipv6AddressesSet></item></networkInterfaceSet></item>`;
  const pageOf = (n, next) => `<DescribeInstancesResponse><reservationSet><item>
    <instancesSet>${instance(n)}</instancesSet></item></reservationSet>${next}</DescribeInstancesResponse>`;
  const ec2 = ({ fields }) =>
    fields.NextToken === 'a&b' ? pageOf(2, '') : pageOf(1, '<nextToken>a&amp;b</nextToken>');

  test.each([
    ['', ['10.0.0.1', '10.0.0.2']],
    ['addr_type=private service=EC2', ['10.0.0.1', '10.0.0.2']],
    ['addr_type=public_v4', ['192.0.2.1', '192.0.2.2']],
    ['addr_type=public_v6', ['2001:db8::1', '2001:db8::2']],
  ])('finds the running instances of all pages %s', async (more, expected) => {
    mock.respond = ec2;
    expect(await discover(`${QUERY} ${KEYS} ${more}`, environment())).toEqual(expected);
    expect(mock.requests[0].fields).toMatchObject({
      'Filter.1.Name': 'tag:role',
      'Filter.1.Value.1': 'a server',
      'Filter.2.Value.1': 'running',
    });
  });

  test("takes the region and the role of the instance by IMDSv2, and keeps the role's credentials", async () => {
    const Expiration = new Date(Date.now() + 3_600_000).toISOString();
    const metadata = {
      '/latest/dynamic/instance-identity/document': { region: 'eu-north-1' },
      '/latest/meta-data/iam/security-credentials/': 'web\n',
      '/latest/meta-data/iam/security-credentials/web': {
        AccessKeyId: 'role',
        SecretAccessKey: 'x',
        Token: 't',
        Expiration,
      },
    };
    mock.respond = (request) => {
      if (request.path === '/') return ec2(request);
      if (request.method === 'PUT') return 'session';
      return request.headers['x-aws-ec2-metadata-token'] === 'session' ? metadata[request.path] : 401;
    };
    for (const _ of [1, 2])
      expect(await discover(QUERY, { ...environment(), AWS_REGION: 'us-east-2' })).toHaveLength(2);
    expect(mock.requests.at(-1).headers).toMatchObject({
      authorization: expect.stringMatching(/Credential=role\/\d+\/eu-north-1\/ec2\//),
      'x-amz-security-token': 't',
    });
    expect(requestsTo('/web')).toHaveLength(1);
  });

  test('falls back to IMDSv1, unless that is disabled', async () => {
    const query = `${QUERY} access_key_id=own secret_access_key=x`;
    mock.respond = (request) => {
      if (request.path === '/') return ec2(request);
      return request.method === 'PUT' ? 405 : { region: 'eu-north-1' };
    };
    expect(await discover(query, environment())).toHaveLength(2);
    await expect(discover(query, { ...environment(), AWS_EC2_METADATA_V1_DISABLED: 'true' })).rejects.toThrow('405');
  });

  test('finds ECS tasks in all clusters, with the region and the role of the task', async () => {
    const arns = Array.from({ length: 150 }, (_, n) => String(n));
    const task = (n) => ({
      tags: [{ key: 'role', value: ['1', '149'].includes(n) ? 'a server' : 'other' }],
      attachments: [
        {
          details: [
            { name: 'subnetId', value: 's' },
            { name: 'privateIPv4Address', value: `10.0.0.${n}` },
          ],
        },
      ],
    });
    const actions = {
      ListClusters: ({ nextToken }) => (nextToken ? { clusterArns: ['b'] } : { clusterArns: ['a'], nextToken: 'n' }),
      ListTasks: ({ cluster }) => ({ taskArns: cluster === 'b' ? arns : [] }),
      DescribeTasks: ({ tasks }) => (tasks.length > 100 ? 400 : { tasks: tasks.map(task) }),
    };
    mock.respond = ({ path, headers, body }) => {
      if (path === '/v4/task') return { TaskARN: 'arn:aws:ecs:sa-east-1:1:task/a' };
      if (path === '/v2/credentials/1')
        return { AccessKeyId: 'task', SecretAccessKey: 'x', Token: 't', Expiration: '2000-01-01T00:00:00Z' };
      return actions[String(headers['x-amz-target']).split('.')[1]](JSON.parse(body.toString()));
    };
    const container = {
      ECS_CONTAINER_METADATA_URI_V4: `${mock.url}/v4`,
      AWS_CONTAINER_CREDENTIALS_RELATIVE_URI: '/v2/credentials/1',
      AWS_CONTAINER_CREDENTIALS_ENDPOINT: mock.url,
    };
    expect(await discover(`${QUERY} service=ecs`, { ...environment(), ...container })).toEqual([
      '10.0.0.1',
      '10.0.0.149',
    ]);
    expect(mock.requests.at(-1).headers.authorization).toMatch(/Credential=task\/\d+\/sa-east-1\/ecs\//);
  });

  test('retries after a 503, and names a refusal', async () => {
    mock.respond = () => (mock.requests.length === 1 ? 503 : 403);
    await expect(discover(`${QUERY} ${KEYS}`, environment())).rejects.toThrow(`POST ${mock.url}/: 403`);
    expect(mock.requests).toHaveLength(2);
  });

  test('says what is missing where there is no metadata service', async () => {
    await expect(discover(QUERY, environment())).rejects.toThrow('the region is unknown: give region=');
    await expect(discover(`${QUERY} region=a`, environment())).rejects.toThrow('there are no credentials for AWS');
  });
});

describe('gce', () => {
  const environment = () => ({ HOME: home, GCE_METADATA_HOST: mock.url.slice('http://'.length) });
  const instance = (n, tag, labels = {}) => ({
    tags: { items: [tag] },
    labels,
    networkInterfaces: [{ networkIP: `10.0.0.${n}` }],
  });
  beforeEach(() => {
    mock.respond = ({ path, fields, headers }) => {
      if (path.endsWith('/token')) return { access_token: 'granted', expires_in: 3_600 };
      if (path.endsWith('/project-id')) return headers['metadata-flavor'] === 'Google' ? 'shop' : 403;
      if (headers.authorization !== 'Bearer granted') return 401;
      return {
        'zones ': { items: [{ name: 'a' }], nextPageToken: '2' },
        'zones 2': { items: [{ name: 'b' }, { name: 'c' }] },
        'zones/a/instances ': { items: [instance(1, 'server'), instance(2, 'web')], nextPageToken: '2' },
        'zones/a/instances 2': { items: [instance(3, 'server', { stage: 'live' })] },
        'zones/b/instances ': {},
        'zones/c/instances ': { items: [instance(4, 'server')] },
      }[`${path.replace('/compute/v1/projects/shop/', '')} ${fields.pageToken ?? ''}`];
    };
  });

  test('finds instances by tag and label in all zones, with the project and the account of the machine', async () => {
    const query = `provider=gce endpoint=${mock.url} tag_value=server`;
    expect(await discover(query, environment())).toEqual(['10.0.0.1', '10.0.0.3', '10.0.0.4']);
    expect(await discover(`${query} label_key=stage label_value=live zone_pattern=eu-.*`, environment())).toEqual([
      '10.0.0.3',
    ]);
    expect(requestsTo('/zones').at(-1).fields.filter).toBe('name eq eu-.*');
    expect(requestsTo('/token')).toHaveLength(1);
  });

  test("signs its request for a token with a service account's key", async () => {
    const { privateKey, publicKey } = generateKeyPairSync('rsa', { modulusLength: 1_024 });
    const private_key = privateKey.export({ type: 'pkcs8', format: 'pem' });
    const account = { type: 'service_account', client_email: 'a@shop', private_key, token_uri: `${mock.url}/token` };
    const path = file('key.json', `\ufeff${JSON.stringify(account)}`);
    await discover(
      `provider=gce endpoint=${mock.url} project_name=shop tag_value=a credentials_file=${path}`,
      environment(),
    );
    const [header, claims, signature] = mock.requests[0].fields.assertion.split('.');
    expect(verify('sha256', Buffer.from(`${header}.${claims}`), publicKey, Buffer.from(signature, 'base64url'))).toBe(
      true,
    );
    expect(JSON.parse(Buffer.from(claims, 'base64url').toString())).toMatchObject({
      iss: 'a@shop',
      aud: account.token_uri,
    });
  });

  test('names a damaged file, and does not quote it', async () => {
    const GOOGLE_APPLICATION_CREDENTIALS = file('key.json', '{"private_key": hush');
    const found = discover(`provider=gce endpoint=${mock.url} tag_value=a`, {
      ...environment(),
      GOOGLE_APPLICATION_CREDENTIALS,
    });
    await expect(found).rejects.toThrow(new Error(`${GOOGLE_APPLICATION_CREDENTIALS} is not a JSON object`));
  });
});

describe('azure', () => {
  const environment = () => ({ AZURE_AUTHORITY_HOST: mock.url, AZURE_POD_IDENTITY_AUTHORITY_HOST: mock.url });
  const card = (n, role) => ({
    tags: { role },
    properties: { ipConfigurations: [{ properties: { privateIPAddress: `10.0.0.${n}` } }] },
  });
  let nextLink: string;
  beforeEach(() => {
    nextLink = `${mock.url}/next`;
    mock.respond = ({ path, headers }) => {
      if (path.endsWith('/token')) return { access_token: 'granted', expires_in: '3600' };
      if (path.endsWith('/subscriptionId')) return 'own';
      if (headers.authorization !== 'Bearer granted') return 401;
      return path === '/next'
        ? { value: [card(3, 'server')] }
        : { value: [card(1, 'server'), card(2, 'web')], nextLink };
    };
  });

  test("refuses a client certificate instead of using the machine's identity", async () => {
    const query = `provider=azure endpoint=${mock.url} tag_name=role tag_value=server subscription_id=s`;
    const env = { ...environment(), AZURE_CERTIFICATE_PATH: 'client.pfx' };
    await expect(discover(query, env)).rejects.toThrow('AZURE_CERTIFICATE_PATH is not supported');
  });

  test('finds interfaces by tag with a client secret', async () => {
    const query = `provider=azure endpoint=${mock.url} tag_name=role tag_value=server subscription_id=s tenant_id=t client_id=c secret_access_key=x`;
    expect(await discover(query, environment())).toEqual(['10.0.0.1', '10.0.0.3']);
    expect(mock.requests.slice(0, 2)).toMatchObject([
      { path: '/t/oauth2/v2.0/token', fields: { client_secret: 'x', scope: 'https://management.azure.com/.default' } },
      { path: '/subscriptions/s/providers/Microsoft.Network/networkInterfaces' },
    ]);
  });

  test('finds those of a scale set with the identity and the subscription of the machine', async () => {
    expect(
      await discover(`provider=azure endpoint=${mock.url} resource_group=g vm_scale_set=v`, environment()),
    ).toHaveLength(3);
    expect(mock.requests[0]).toMatchObject({ path: '/metadata/identity/oauth2/token', headers: { metadata: 'true' } });
    expect(
      requestsTo(
        '/subscriptions/own/resourceGroups/g/providers/Microsoft.Compute/virtualMachineScaleSets/v/networkInterfaces',
      ),
    ).toHaveLength(1);
  });

  test('uses a workload identity, and sends its token to no other host', async () => {
    const other = await new MockService().start();
    nextLink = `${other.url}/next`;
    const workload = { AZURE_TENANT_ID: 't', AZURE_CLIENT_ID: 'c', AZURE_FEDERATED_TOKEN_FILE: file('jwt', 'proof\n') };
    const found = discover(`provider=azure endpoint=${mock.url} tag_name=a tag_value=b`, {
      ...environment(),
      ...workload,
    });
    await expect(found.finally(() => other.stop())).rejects.toThrow('the next page is at another host');
    expect([mock.requests[0].fields.client_assertion, other.requests]).toEqual(['proof', []]);
  });
});

test('digitalocean finds the private addresses of droplets in a region, on all pages', async () => {
  const droplet = (n, slug) => ({
    region: { slug },
    networks: {
      v4: [
        { type: 'public', ip_address: '192.0.2.1' },
        { type: 'private', ip_address: `10.0.0.${n}` },
      ],
    },
  });
  mock.respond = ({ fields }) =>
    fields.page === '1'
      ? { droplets: [droplet(1, 'fra1'), droplet(2, 'ams3')], links: { pages: { next: 'x' } } }
      : { droplets: [droplet(3, 'fra1')] };
  const query = `provider=digitalocean endpoint=${mock.url} tag_name=server region=fra1 api_token=t`;
  expect(await discover(query, {})).toEqual(['10.0.0.1', '10.0.0.3']);
  expect(mock.requests[0]).toMatchObject({ fields: { tag_name: 'server' }, headers: { authorization: 'Bearer t' } });
});

describe('k8s', () => {
  const kubeconfig = (user) =>
    file(
      'kubeconfig',
      `\ufeffcurrent-context: b\r\ncontexts:\r\n- {name: a, context: {cluster: none}}\r\n- {name: b, context: {cluster: c, user: u}}
clusters:\n- name: c\n  cluster:\n    server: ${mock.url}\nusers:\n- name: u\n  user: ${JSON.stringify(user)}\n`,
    );
  const pod = (n, status = {}, port = undefined) => ({
    metadata: { annotations: { 'consul.hashicorp.com/auto-join-port': port } },
    spec: { containers: [{ ports: [{ name: 'serf', containerPort: 9301, hostPort: 7301 }] }] },
    status: { phase: 'Running', podIP: `10.0.0.${n}`, hostIP: `192.0.2.${n}`, ...status },
  });
  beforeEach(() => {
    const unready = [pod(8, { phase: 'Pending' }), pod(9, { conditions: [{ type: 'Ready', status: 'False' }] })];
    mock.respond = ({ fields }) =>
      fields.continue
        ? { items: [pod(2, {}, 'serf'), pod(3, {}, '8000'), pod(4, {}, 'none')] }
        : { items: [pod(1), ...unready], metadata: { continue: 'c' } };
  });

  test.each([
    ['', ['10.0.0.1', '10.0.0.2:9301', '10.0.0.3:8000']],
    ['host_network=true', ['192.0.2.1', '192.0.2.2:7301', '192.0.2.3:8000']],
  ])('finds ready pods with their ports %s', async (more, expected) => {
    file('token', 'secret\n');
    const query = `provider=k8s namespace=infra label_selector="app=consul" ${more}`;
    expect(await discover(query, { HOME: home, KUBECONFIG: kubeconfig({ tokenFile: 'token' }) })).toEqual(expected);
    expect(mock.requests[0]).toMatchObject({
      path: '/api/v1/namespaces/infra/pods',
      fields: { labelSelector: 'app=consul' },
      headers: { authorization: 'Bearer secret' },
    });
  });

  test('gets its token from a credential plugin', async () => {
    file('plugin', '#!/bin/sh\necho "{\\"status\\": {\\"token\\": \\"$1-$WHO\\"}}"\n');
    const path = kubeconfig({ exec: { command: './plugin', args: ['for'], env: [{ name: 'WHO', value: 'me' }] } });
    await discover(`provider=k8s kubeconfig=${path}`, {});
    expect(mock.requests[0].headers.authorization).toBe('Bearer for-me');
  });

  test.each([undefined, '/missing'])("uses the pod's service account, with the kubeconfig %s", async (path) => {
    file('token', 'of the pod');
    file('ca.crt', 'authority');
    const inPod = { HOME: home, KUBERNETES_SERVICE_HOST: '::1', KUBERNETES_SERVICE_PORT: '6443' };
    expect(await kubernetesAccess(path, inPod, home)).toEqual({
      server: 'https://[::1]:6443',
      headers: { authorization: 'Bearer of the pod' },
      tls: { ca: 'authority' },
    });
  });

  test('names the line of a mistake in the file, and does not quote it', async () => {
    const path = file('kubeconfig', 'a: 1\ntoken: hush: x\n');
    await expect(discover(`provider=k8s kubeconfig=${path}`, {})).rejects.toThrow(
      /kubeconfig:2: invalid YAML \(\w+\)$/,
    );
  });
});

test('srv finds the targets of records with their ports', async () => {
  const server = createSocket('udp4').bind(0, '127.0.0.1');
  let asked = '';
  server.on('message', (query, { port }) => {
    const question = query.subarray(12, query.indexOf(0, 12) + 5);
    asked = question.toString('latin1');
    const header = Buffer.from([query[0], query[1], 0x81, 0x80, 0, 1, 0, 1, 0, 0, 0, 0]);
    const record = Buffer.from([
      0xc0,
      12,
      0,
      33,
      0,
      1,
      0,
      0,
      0,
      0,
      0,
      15,
      0,
      1,
      0,
      1,
      0x20,
      0x6d,
      2,
      ...Buffer.from('s1\x04test\0'),
    ]);
    server.send(Buffer.concat([header, question, record]), port, '127.0.0.1');
  });
  await once(server, 'listening');
  const query = `provider=srv service=consul domain=test nameserver=127.0.0.1:${server.address().port}`;
  expect(await discover(query, {}).finally(() => server.close())).toEqual(['s1.test:8301']);
  expect(asked.toLowerCase()).toContain('_consul\x04_tcp\x04test');
});

describe('exec', () => {
  const run = (script) => discover(`exec=${file('list', `#!/bin/sh\n${script}\n`)} --token hush`, {});

  test('finds what a command prints', async () => {
    expect(await run('printf "10.0.0.1 ::1\\r\\n10.0.0.2:9301\\n[::2]:1"')).toEqual([
      '10.0.0.1',
      '::1',
      '10.0.0.2:9301',
      '[::2]:1',
    ]);
  });

  test.each([
    ['echo denied >&2; exit 3', /list: exit status 3: denied$/],
    ['echo Usage', /list printed "Usage", which is not an IP address$/],
  ])('says why `%s` fails, without the arguments', (script, reason) => expect(run(script)).rejects.toThrow(reason));
});
