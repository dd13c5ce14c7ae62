import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually, ManualBlocks, ROOT, TRIBUNE } from '@tribune/testkit';
import { condaPackage, describeClient, installed, pythonPackages, run, RunningClient } from '../../src/client-program';
import { Cluster, MANAGEMENT } from '../matrix/fixture/cluster';

const GUIDE = readFileSync(join(ROOT, 'docs/guides/grpc.md'), 'utf8');
const PYTHON_PACKAGES = ['grpcio-tools==1.86.1', 'grpcio-reflection==1.86.1'];
const PROTOC = 'libprotobuf=7.35.1';
const JAVA_RUNTIME = 'com.google.protobuf:protobuf-java:4.35.1';

const block = (language: string): string => GUIDE.split(`\`\`\`${language}\n`)[1]!.split('```')[0]!;
const printed = ({ output }: RunningClient, word: string): string[] =>
  Array.from(output.matchAll(new RegExp(`^${word} (\\S+)\\n`, 'gm')), ([, value]) => value!);

describeClient('the programs of the gRPC guide', ['go'], () => {
  const cwd = mkdtempSync(join(tmpdir(), 'tribune-grpc-guide-'));
  const clusters: Cluster[] = [];
  const programs: RunningClient[] = [];
  let environment: Record<string, string>;

  const shell = (script: string): Promise<string> => run('bash', ['-ec', script], { cwd, environment });
  const untilAll = (what: string, holds: (program: RunningClient, at: number) => boolean): Promise<unknown> =>
    eventually(what, () => programs.every(holds), {
      timeoutMs: 180_000,
      details: () => programs.map(({ output }) => output.slice(-1_500)).join('\n---\n'),
    });

  beforeAll(async () => {
    const { PYTHONPATH } = await pythonPackages('grpcio-1.86.1', PYTHON_PACKAGES);
    environment = { ...(await condaPackage(PROTOC)), PYTHONPATH: `${PYTHONPATH}:${cwd}`, no_grpc_proxy: '127.0.0.1' };
    cpSync(join(ROOT, 'proto'), join(cwd, 'proto'), { recursive: true });
    for (const [file, language] of Object.entries({ 'worker.mts': 'ts', 'main.go': 'go', 'worker.py': 'python' }))
      writeFileSync(join(cwd, file), block(language));
    await shell(`${new ManualBlocks().claim('grpc')}go vet ./...`);
    await run(process.execPath, ['bin/build.mjs'], { cwd: join(ROOT, 'packages/client') });
    mkdirSync(join(cwd, 'node_modules/@tribune'), { recursive: true });
    symlinkSync(join(ROOT, 'packages/client'), join(cwd, 'node_modules/@tribune/client'));
  });
  afterEach(async () => {
    for (const one of [...programs.splice(0), ...clusters.splice(0)]) await one.stop();
  });
  afterAll(() => rmSync(cwd, { recursive: true, force: true }));

  async function startCluster(layout: Cluster['layout']): Promise<Cluster> {
    const cluster = Object.assign(new Cluster(), { layout });
    clusters.push(cluster);
    await cluster.start({ performance: { raft_multiplier: 5 } });
    return cluster;
  }

  async function startPrograms(cluster: Cluster): Promise<void> {
    await cluster.manage('PUT /v1/acl/policy', { Name: 'worker', Rules: block('hcl') });
    const { SecretID } = await cluster.manage('PUT /v1/acl/token', { Policies: [{ Name: 'worker' }] });
    writeFileSync(join(cwd, 'consul-agent-ca.pem'), cluster.leader.tls.ca);
    const variables = {
      ...environment,
      ...Object.fromEntries(
        block('ini')
          .trim()
          .split('\n')
          .map((line) => line.split('=')),
      ),
      TRIBUNE_GRPC_ADDR: cluster.servers.map(({ ports }) => `127.0.0.1:${ports.grpc_tls}`).join(),
      TRIBUNE_HTTP_TOKEN: SecretID,
    };
    for (const [program, ...args] of [[process.execPath, 'worker.mts'], ['./worker'], ['python3', '-u', 'worker.py']])
      programs.push(new RunningClient(program!, args, { cwd, environment: variables }));
    await untilAll('all see each other', (one) => printed(one, 'instance').length === 3);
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

  test("they outlast the leader's death and the replacement of each catalog-api", async () => {
    const cluster = await startCluster('apart');
    const leased = async () =>
      (await cluster.manage('GET /v1/catalog/node/leased', undefined, cluster.client)).Services;
    await startPrograms(cluster);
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
      expect(printed(one, 'instance')).toHaveLength(7);
    }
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
