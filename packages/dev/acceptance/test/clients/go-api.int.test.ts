import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { TRIBUNE } from '@tribune/testkit';
import { describeClient, installed, pathWith, run } from '../../src/client-program';

/** The client of Consul 1.22.7. */
const VERSION = 'v1.33.7';
const PACKAGE = 'github.com/hashicorp/consul/api';

/** Its tests that cannot pass, by the reason. Every other test must pass; one of these that passes is an error, too. */
const EXPECTED_FAILURES: Readonly<Record<string, readonly string[]>> = {
  'the module lacks the certificates of this test': ['TestAPI_SetupTLSConfig'],
  'the experimental API v2 is not supported': ['TestAPI_RawV2ExportedServices'],
};

/** The client can lose a TLS alert to its own next write, so this test also fails against Consul in about one of three runs. */
const RACY_TEST = 'TestAPI_ClientTLSOptions';
const RACY_RETRIES = 10;

const WITH_CERTIFICATES = `
  cp -r --no-preserve=mode "$0" api
  mkdir -p test/client_certs
  cd test/client_certs
  consul tls ca create
  consul tls cert create -server -additional-dnsname=consul.test
  consul tls cert create -client
  mv consul-agent-ca.pem rootca.crt
  for kind in server client; do
    mv dc1-$kind-consul-0.pem $kind.crt
    mv dc1-$kind-consul-0-key.pem $kind.key
  done`;

type Results = Map<string, string>;

/** `--- PASS: TestX (0.10s)`. Results of parts of tests (`TestX/y`) are left out. */
function resultsIn(output: string): Results {
  const lines = output.matchAll(/--- (PASS|FAIL|SKIP): (\w+) \(/g);
  return new Map([...lines].map(([, result, test]) => [test!, result!]));
}

const failed = (results: Results): string[] =>
  [...results].flatMap(([test, result]) => (result === 'FAIL' ? [test] : [])).sort();

/** Compiled once, with the dependencies of the tests. */
async function compile(folder: string): Promise<void> {
  await run('go', ['mod', 'init', 'clients'], { cwd: folder });
  await run('go', ['get', '-t', `${PACKAGE}@${VERSION}`], { cwd: folder });
  await run('go', ['test', '-c', '-o', folder, PACKAGE, `${PACKAGE}/watch`], { cwd: folder });
}

describeClient(`Go ${PACKAGE} ${VERSION}`, ['go'], () => {
  /** The tests start the `consul` that is first on the PATH. */
  const commands = mkdtempSync(join(tmpdir(), 'tribune-go-api-'));
  const environment = { PATH: pathWith(commands), TMPDIR: commands };
  beforeAll(() => {
    const command = `#!/bin/sh\nexec '${process.execPath}' '${TRIBUNE}' "$@"\n`;
    writeFileSync(join(commands, 'consul'), command, { mode: 0o755 });
  });
  afterAll(() => rmSync(commands, { recursive: true }));

  /** A copy of the package, beside which the tests find certificates. The module has none. */
  async function withCertificates(source: string): Promise<string> {
    await run('sh', ['-ec', WITH_CERTIFICATES, source], { cwd: commands, environment });
    return join(commands, 'api');
  }

  /** Failed tests are part of the result, so their exit status is not an error. */
  async function results(program: string, cwd: string, tests: string, parallel: number): Promise<Results> {
    const flags = ['-test.v', '-test.timeout=25m', `-test.run=${tests}`];
    const command = ['-c', '"$0" "$@" 2>&1 || true', program, ...flags, `-test.parallel=${parallel}`];
    return resultsIn(await run('sh', command, { cwd, environment }));
  }

  const runTests = async (name: string): Promise<void> => {
    const folder = await installed(`go-api-${VERSION}`, compile);
    const program = join(folder, `${basename(name)}.test`);
    const source = (await run('go', ['list', '-f', '{{.Dir}}', name], { cwd: folder })).trim();
    const names = (await run(program, ['-test.list=.'], { cwd: source })).trim().split('\n').sort();
    const reasons = Object.values(EXPECTED_FAILURES).flat();
    const expected = names.filter((test) => reasons.includes(test));

    const cwd = name === PACKAGE ? await withCertificates(source) : source;
    const first = await results(program, cwd, '.', 2);
    // Its helper gives an agent two seconds to start, which a busy machine can exceed: once more, one at a time.
    const again = failed(first).filter((test) => !expected.includes(test));
    const second = again.length > 0 ? await results(program, cwd, `^(${again.join('|')})$`, 1) : [];
    const all = new Map([...first, ...second]);
    for (let retry = 0; retry < RACY_RETRIES && all.get(RACY_TEST) === 'FAIL'; retry++)
      for (const [test, result] of await results(program, cwd, `^${RACY_TEST}$`, 1)) all.set(test, result);

    expect(failed(all)).toEqual(expected);
    expect([...all.keys()].sort()).toEqual(names);
  };

  test.each([PACKAGE, `${PACKAGE}/watch`])('the tests of %s', runTests);
});
