import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Server, ServerCredentials, type sendUnaryData } from '@grpc/grpc-js';
import { eventually, ManualBlocks, ROOT, TRIBUNE } from '@tribune/testkit';
import { condaPackage, describeClient, installed, pythonPackages, run, RunningClient } from '../../src/client-program';
import { Cluster, MANAGEMENT } from '../matrix/fixture/cluster';

const GUIDE = readFileSync(join(ROOT, 'docs/guides/grpc.md'), 'utf8');
const PYTHON_PACKAGES = ['grpcio-tools==1.86.1', 'grpcio-reflection==1.86.1'];
const PROTOC = 'libprotobuf=7.35.1';
const JAVA_RUNTIME = 'com.google.protobuf:protobuf-java:4.35.1';

/** These lines make the guide's channels call `web` again and again. */
const CALLS = {
  ts: `const asIs = (bytes) => bytes;
setInterval(() => web.makeUnaryRequest('/Web/Call', asIs, asIs, Buffer.from('ts'), (error) => error && console.error(error)), 100);`,
  python: `import time
while True:
    web.unary_unary("/Web/Call")(b"python", wait_for_ready=True)
    time.sleep(0.1)`,
};

type Place = 'client agent' | 'servers';
type Variables = Record<string, string>;

const block = (language: string, at = 0): string => GUIDE.split(`\`\`\`${language}\n`)[at + 1]!.split('```')[0]!;
const printed = ({ output }: RunningClient, word: string): string[] =>
  Array.from(output.matchAll(new RegExp(`^${word} (\\S+)\\n`, 'gm')), ([, value]) => value!);

describeClient('the programs of the gRPC guide', ['go'], () => {
  const cwd = mkdtempSync(join(tmpdir(), 'tribune-grpc-guide-'));
  const clusters: Cluster[] = [];
  const programs: RunningClient[] = [];
  const webServers: Server[] = [];
  let environment: Variables;

  const shell = (script: string): Promise<string> => run('bash', ['-ec', script], { cwd, environment });
  const untilAll = (what: string, holds: (program: RunningClient, at: number) => boolean): Promise<unknown> =>
    eventually(what, () => programs.every(holds), {
      timeoutMs: 180_000,
      details: () => programs.map(({ output }) => output.slice(-1_500)).join('\n---\n'),
    });

  beforeAll(async () => {
    const { PYTHONPATH } = await pythonPackages('grpcio-1.86.1', PYTHON_PACKAGES);
    environment = {
      ...(await condaPackage(PROTOC)),
      PYTHONPATH: `${PYTHONPATH}:${cwd}`,
      no_grpc_proxy: '127.0.0.1,localhost,web',
    };
    cpSync(join(ROOT, 'proto'), join(cwd, 'proto'), { recursive: true });
    for (const [file, language] of Object.entries({ 'worker.mts': 'ts', 'main.go': 'go', 'worker.py': 'python' }))
      writeFileSync(join(cwd, file), block(language));
    writeFileSync(join(cwd, 'caller.mts'), block('ts', 1) + CALLS.ts);
    writeFileSync(join(cwd, 'caller.py'), block('python', 1) + CALLS.python);
    await shell(`tribune() { '${process.execPath}' '${TRIBUNE}' "$@"; }
      tribune tls ca create -domain=web
      tribune tls cert create -client -domain=web -additional-dnsname=web
      mv web-agent-ca.pem web-ca.pem`);
    await shell(`${new ManualBlocks().claim('grpc')}go vet ./...`);
    await run(process.execPath, ['bin/build.mjs'], { cwd: join(ROOT, 'packages/client') });
    mkdirSync(join(cwd, 'node_modules/@tribune'), { recursive: true });
    symlinkSync(join(ROOT, 'packages/client'), join(cwd, 'node_modules/@tribune/client'));
    symlinkSync(join(ROOT, 'packages/client/node_modules/@grpc'), join(cwd, 'node_modules/@grpc'));
  });
  afterEach(async () => {
    for (const one of [...programs.splice(0), ...clusters.splice(0)]) await one.stop();
    for (const server of webServers.splice(0)) server.forceShutdown();
  });
  afterAll(() => rmSync(cwd, { recursive: true, force: true }));

  async function startCluster(layout: Cluster['layout']): Promise<Cluster> {
    const cluster = Object.assign(new Cluster(), { layout, hasAutoEncrypt: true });
    clusters.push(cluster);
    await cluster.start({ performance: { raft_multiplier: 5 } });
    return cluster;
  }

  /** Writes the files that the guide names, and returns its variables. Only the addresses and the token differ. */
  async function prepare(cluster: Cluster, place: Place): Promise<Variables> {
    await cluster.manage('PUT /v1/acl/policy', { Name: 'worker', Rules: block('hcl') });
    const { SecretID } = await cluster.manage('PUT /v1/acl/token', { Policies: [{ Name: 'worker' }] });
    await cluster.settle();
    const [agent, ports] = [`127.0.0.1:${cluster.client.ports.grpc}`, cluster.servers.map((one) => one.ports.grpc_tls)];
    const adapted = (text: string): string =>
      text
        .replace('THE-TOKEN', SecretID)
        .replace('127.0.0.1:8502', agent)
        .replace('consul.service.consul:8503', `localhost:${ports[0]}`)
        .replace(/10\.0\.0\.1(\d):8503/g, (_, number) => `127.0.0.1:${ports[number - 1]}`);
    const bootstrap = JSON.parse(adapted(block('json')));
    if (place === 'client agent')
      Object.assign(bootstrap.xds_servers[0], { server_uri: agent, channel_creds: [{ type: 'insecure' }] });
    writeFileSync(join(cwd, 'xds.json'), JSON.stringify(bootstrap));
    writeFileSync(join(cwd, 'ca.pem'), cluster.leader.tls.ca);
    const lines = adapted(block('ini', place === 'servers' ? 1 : 0))
      .trim()
      .split('\n');
    return {
      ...environment,
      ...Object.fromEntries(lines.map((line) => line.split('='))),
      GRPC_XDS_BOOTSTRAP: 'xds.json',
    };
  }

  function start(variables: Variables, ...commands: readonly (readonly string[])[]): void {
    for (const [program, ...args] of commands)
      programs.push(new RunningClient(program!, args, { cwd, environment: variables }));
  }

  async function startWorkers(variables: Variables, seconds: string): Promise<void> {
    start(
      variables,
      [process.execPath, 'worker.mts', seconds],
      ['./worker', seconds],
      ['python3', '-u', 'worker.py', seconds],
    );
    await untilAll('all see each other', (one) => new Set(printed(one, 'instance')).size === 3);
  }

  /** Registers an instance of `web` with TLS, and returns who has called it. */
  async function startWeb(cluster: Cluster, ID: string): Promise<Set<string>> {
    const [server, callers] = [new Server(), new Set<string>()];
    webServers.push(server);
    const asIs = (bytes: Buffer): Buffer => bytes;
    const answer = ({ request }: { request: Buffer }, respond: sendUnaryData<Buffer>): void => {
      callers.add(request.toString());
      respond(null, request);
    };
    server.register('/Web/Call', answer, asIs, asIs, 'unary');
    const read = (suffix: string): Buffer => readFileSync(join(cwd, `dc1-client-web-0${suffix}.pem`));
    const tls = ServerCredentials.createSsl(null, [{ cert_chain: read(''), private_key: read('-key') }]);
    const Port = await promisify(server.bindAsync.bind(server))('127.0.0.1:0', tls);
    await cluster.manage('PUT /v1/catalog/register', {
      Node: ID,
      Address: '127.0.0.1',
      Service: { ID, Service: 'web', Port },
    });
    return callers;
  }

  /** The channels must reach an instance that exists at their start, and one that comes later. */
  async function expectBalancing(cluster: Cluster, variables: Variables): Promise<void> {
    const first = await startWeb(cluster, 'web-1');
    start(variables, [process.execPath, 'caller.mts'], ['python3', 'caller.py']);
    await untilAll('both call the first instance', () => first.size === 2);
    const second = await startWeb(cluster, 'web-2');
    await untilAll('both call the second instance', () => second.size === 2);
    first.clear();
    await untilAll('both still call the first instance', () => first.size === 2);
    for (const one of programs.splice(0)) await one.stop();
  }

  /** Every program must see a new instance, and get the lock again. */
  async function expectProgress(cluster: Cluster, ID: string): Promise<void> {
    const instance = { Node: ID, Address: '127.0.0.1', Service: { ID, Service: 'worker' } };
    await eventually('a write', () => cluster.manage('PUT /v1/catalog/register', instance, cluster.client));
    const before = programs.map((one) => printed(one, 'locked').length);
    await untilAll(
      ID,
      (one, at) => printed(one, 'instance').includes(ID) && printed(one, 'locked').length > before[at]!,
    );
  }

  /** Holds the lock for longer than any lease's TTL, and returns the key's index at the start and at the end. */
  async function holdWithCommand({ client }: Cluster): Promise<readonly number[]> {
    const index = `'${process.execPath}' '${TRIBUNE}' kv get -detailed jobs/report/.lock | grep ModifyIndex`;
    const own = { TRIBUNE_HTTP_ADDR: `127.0.0.1:${client.ports.http}`, TRIBUNE_HTTP_TOKEN: MANAGEMENT };
    const output = await run(process.execPath, [TRIBUNE, 'lock', 'jobs/report', `${index}; sleep 32; ${index}`], {
      environment: own,
    });
    return output.match(/\d+/g)!.map(Number);
  }

  test('at a client agent, they keep their sessions beyond the TTL, and stop their work when one is lost', async () => {
    const cluster = await startCluster('combined');
    const variables = await prepare(cluster, 'client agent');
    await expectBalancing(cluster, variables);
    await startWorkers(variables, '3600');
    const sessions = async (): Promise<string[]> =>
      (await cluster.manage('GET /v1/session/list')).map(({ ID }: { ID: string }) => ID).toSorted();
    await eventually('all have a session', async () => (await sessions()).length === 3);
    const renewed = await sessions();
    const { ID } = await cluster.manage('PUT /v1/session/create', { TTL: '15s' });
    await eventually('a later session expires', async () => !(await sessions()).includes(ID), { timeoutMs: 180_000 });
    expect(await sessions()).toEqual(renewed);
    expect(programs.flatMap((one) => printed(one, 'stopped'))).toEqual([]);

    while (programs.length > 0) {
      const findHolder = () => programs.find((one) => printed(one, 'locked').length > 0);
      await untilAll('one has the lock', () => findHolder() !== undefined);
      const holder = findHolder()!;
      const [{ Session }] = await cluster.manage('GET /v1/kv/jobs/report/.lock');
      await cluster.manage(`PUT /v1/session/destroy/${Session}`);
      await untilAll('the holder stops', () => printed(holder, 'stopped').length > 0);
      await holder.stop();
      programs.splice(programs.indexOf(holder), 1);
    }
  });

  test("at the servers, they outlast the leader's death and the replacement of each catalog-api", async () => {
    const cluster = await startCluster('apart');
    const leased = async () =>
      (await cluster.manage('GET /v1/catalog/node/leased', undefined, cluster.client)).Services;
    const variables = await prepare(cluster, 'servers');
    await expectBalancing(cluster, variables);
    await startWorkers(variables, '0');
    const instances = await leased();
    await cluster.processOf(cluster.leader).kill();
    await expectProgress(cluster, 'after-the-leader');
    cluster.processOf(cluster.leader).start();
    for (const server of cluster.servers.slice(1)) {
      const { process: owner } = cluster.processOf(server);
      const { length } = owner.output;
      owner.signal('SIGUSR2');
      await expectProgress(cluster, `after-${server.name}`);
      await eventually('the new catalog-api runs', () => owner.output.slice(length).includes('agent running'));
    }
    const [taken, released] = await holdWithCommand(cluster);
    expect(released).toBe(taken);
    await expectProgress(cluster, 'after-the-command');

    expect(await leased()).toEqual(instances);
    for (const one of programs) {
      expect(printed(one, 'discovered')).toHaveLength(1);
      expect(new Set(printed(one, 'registered')).size).toBe(1);
      expect(new Set(printed(one, 'instance')).size).toBe(7);
    }
    // The library yields whole lists. The other programs resume their watches, and so see each instance once.
    for (const one of programs.slice(1)) expect(printed(one, 'instance')).toHaveLength(7);
    const tokens = programs.map((one) => printed(one, 'locked').map(Number));
    expect(tokens).toEqual(tokens.map((own) => own.toSorted((a, b) => a - b)));
    expect(new Set(tokens.flat()).size).toBe(tokens.flat().length);
  });

  test('a default client loads every service by reflection, and reads 100,000 keys and 10,000 instances', async () => {
    const cluster = await startCluster('combined');
    const fill = async (count: number, operation: (n: number) => object): Promise<void> => {
      for (let from = 0; from < count; from += 125)
        await cluster.manage(
          'PUT /v1/txn',
          Array.from({ length: 125 }, (_, at) => operation(from + at)),
        );
    };
    const Meta = { text: 'x'.repeat(400) };
    await cluster.manage('PUT /v1/catalog/register', { Node: 'n', Address: '127.0.0.1' });
    await fill(100_000, (n) => ({ KV: { Verb: 'set', Key: `many/${n}`, Value: 'eHh4'.repeat(20) } }));
    await fill(10_000, (n) => ({
      Service: { Verb: 'set', Node: 'n', Service: { ID: `${n}`, Service: 'many', Meta } },
    }));
    for (const { ports } of [cluster.leader, cluster.client]) {
      const args = [join(__dirname, 'programs/grpc-defaults.py'), `127.0.0.1:${ports.grpc}`, MANAGEMENT];
      expect(JSON.parse(await run('python3', args, { environment }))).toEqual({
        services: expect.arrayContaining(['Sessions', 'AggregatedDiscoveryService']),
        keys: [100_000, 100_000],
        instances: [10_000, 10_000],
      });
    }
  });

  describeClient('Java', ['mvn'], () =>
    test('the messages compile', async () => {
      const libraries = await installed(JAVA_RUNTIME.replaceAll(':', '-'), (target) =>
        run('mvn', ['-q', 'dependency:copy', `-Dartifact=${JAVA_RUNTIME}`, `-DoutputDirectory=${target}`], { cwd }),
      );
      const classes = await shell(`mkdir java
        protoc -I proto --java_out=java proto/tribune/{catalog,kv,lease,session}/v1/*.proto
        javac -cp '${libraries}/*' java/tribune/*/v1/*.java
        ls -R java`);
      expect(classes).toContain('LockRequest.class');
    }),
  );
});
