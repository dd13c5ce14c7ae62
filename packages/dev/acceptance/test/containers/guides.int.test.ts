import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { eventually, ROOT } from '@tribune/testkit';
import { ENGINE } from '../../src/containers/engine';
import { ManualBlocks } from '../../src/manual-blocks';

const blocks = new ManualBlocks();
const checkout = mkdtempSync(join(tmpdir(), 'tribune-guides-'));
const API = 'http://127.0.0.1:8500';
const RETRY_MS = 1000;
/** The suite has built the images already. */
const PRELUDE = `exec 2>&1; npm() { :; }; docker() { command ${ENGINE} "$@"; }
[ "$(id -u)" != 0 ] || sudo() { "$@"; }`;
const env = {
  ...process.env,
  PATH: `${join(ROOT, 'node_modules/.bin')}${delimiter}${process.env.PATH}`,
  // The projects and volumes of a person who has followed the guides stay untouched.
  COMPOSE_PROJECT_NAME: `tribune-guides-${process.pid}`,
};

/** Runs a script in a process group of its own, as a terminal does. `output` rejects if a command fails. */
function start(script: string): { readonly pid: number; readonly output: Promise<string> } {
  const shell = spawn('sh', ['-ec', `${PRELUDE}\n${script}`], { cwd: checkout, env, detached: true });
  let text = '';
  shell.stdout.on('data', (chunk) => (text += chunk));
  const output = once(shell, 'close').then(([code]) => (code ? Promise.reject(new Error(`${script}\n${text}`)) : text));
  return { pid: shell.pid!, output };
}

const run = (script: string): Promise<string> => start(script).output;

const prints = (script: string, expected: RegExp): Promise<unknown> =>
  eventually(
    script,
    async () => {
      expect(await run(script)).toMatch(expected);
      return true;
    },
    { pauseMs: RETRY_MS },
  );

/** For a script that runs until the reader presses Ctrl-C. */
async function during(script: string, look: () => Promise<unknown>): Promise<void> {
  const { pid, output } = start(script);
  let hasEnded = false;
  const ended = output.catch(String).finally(() => (hasEnded = true));
  try {
    await Promise.race([look(), ended.then((text) => Promise.reject(new Error(`It ended early:\n${text}`)))]);
  } finally {
    if (!hasEnded) process.kill(-pid, 'SIGINT');
    await ended;
  }
}

beforeAll(() => {
  for (const name of ['deploy', 'proto', '.dockerignore'])
    cpSync(join(ROOT, name), join(checkout, name), {
      recursive: true,
      filter: (path) => !/(node_modules|certificates|secrets)$/.test(path),
    });
});
afterEach(() => run('docker compose --project-name $COMPOSE_PROJECT_NAME down --volumes'));
afterAll(() => rmSync(checkout, { recursive: true }));

describe('the commands of the guides, with the ports that they name', () => {
  it('start a development agent', () =>
    during(blocks.claim('containers', 'docker run'), async () => {
      await prints(`curl -sf ${API}/ui/`, /name="settings"/);
      await prints('dig @127.0.0.1 -p 8600 consul.service.consul +short', /^127\.0\.0\.1$/m);
    }));

  it('start a secure cluster, use it from outside, and replace the volumes of its servers', async () => {
    const file = 'export COMPOSE_FILE=deploy/compose/secure-cluster.yaml\n';
    const inServer = (command: string): string => `${file}docker compose exec -T server-2 ${command}`;
    const isWhole = async (): Promise<void> => {
      await prints(inServer('tribune operator autopilot state'), /^Healthy: +true\nFailure Tolerance: +1/);
      await prints('dig @127.0.0.1 -p 8600 web.service.consul +short', /^[\d.]+$/m);
    };
    // The first start is interrupted, and server-1 returns with another address.
    await run(`${file}docker compose up --detach --wait server-1`);
    await prints(`${file}docker compose exec -T server-1 cat ../invitations/client.invitation`, /^tribune1_/);
    await run(`${file}docker compose stop; docker compose up --detach server-2`);
    expect(await run(blocks.claim('containers', 'tribune members'))).toMatch(/( alive .*\n.*){4}/);
    await run(file + blocks.claim('containers', 'services register'));
    await isWhole();
    expect(await run(file + blocks.claim('containers', 'curl --cacert'))).toMatch(/"Node": ?"client"/);
    expect(await run('curl -s --cacert ca.pem https://localhost:8511/ui/')).toContain('name="settings"');
    expect(await run('curl -s --cacert ca.pem -X PUT https://localhost:8521/v1/kv/a')).toContain('Permission denied');
    expect(await run(inServer('tribune info'))).toMatch(/encrypted = true/);
    for (const address of ['server-1:8500', 'server-1:8502', 'client:8500', 'client:8502'])
      await expect(run(inServer(`curl -sS ${address}`))).rejects.toThrow('Failed to connect');
    expect(await run(`${file}docker compose logs`)).not.toMatch(/tribune1_(server|client)/);

    await run(`${file}docker compose down; docker compose up --detach --wait`);
    await isWhole();

    const replacement = blocks.claim('containers', 'invite create');
    for (const [lost, other] of [
      ['server-3', 'server-1'],
      ['server-1', 'server-3'],
    ]) {
      await run(`${file}docker compose rm --force --stop ${lost}; docker volume rm \${COMPOSE_PROJECT_NAME}_${lost}`);
      await prints(inServer('tribune members'), new RegExp(`${lost} .* (failed|left) `));
      await run(file + replacement.replace(/server-[13]/g, (name) => (name === 'server-3' ? lost : other)));
      await isWhole();
    }

    await run(`${file}docker compose rm --force --stop web client; docker volume rm \${COMPOSE_PROJECT_NAME}_client
      ${inServer('tribune force-leave -prune client')}
      token=$(docker compose exec -T server-2 tribune acl token list | grep -B 3 'Invited client agent client' | awk '/^AccessorID/ { print $2 }')
      ${inServer('tribune acl token delete -accessor-id $token')}
      docker compose restart server-1; docker compose up --detach --wait`);
    await prints(inServer('tribune members'), /^client .* alive /m);
    await expect(run(inServer('tribune kv get -token=anonymous a'))).rejects.toThrow('Permission denied');
  });

  it('add TLS to the components of one server', () =>
    during(blocks.claim('containers', 'tls ca create'), () =>
      prints(
        'curl -sf --cacert deploy/compose/certificates/consul-agent-ca.pem https://localhost:8501/v1/status/leader',
        /8300/,
      ),
    ));

  it('start three servers as components, scale them, and swap a DNS gateway', async () => {
    const file = 'export COMPOSE_FILE=deploy/compose/components.yaml\n';
    await prints(blocks.claim('components', 'operator components'), /server-3 +raft-core +ready/);
    await prints(file + blocks.claim('components', 'management.token'), /^192\.0\.2\.1$/m);
    await prints('curl -sf --cacert ca.pem https://localhost:8501/ui/', /name="settings"/);
    await prints(file + blocks.claim('components', '--scale'), /^127\.0\.0\.1:\d+$/m);
    await prints(file + blocks.claim('components', 'components-gateway.yaml'), /^core +pass.*\naliases +unsupported/m);
    await run(file + blocks.claim('components', '--wait --no-deps'));
    expect(await run(`${file}docker compose ps dns-gateway`)).toContain('tribune/dns-gateway');
  });

  it('reload the components of pieces.yaml, also while one gateway is another program', async () => {
    const compose = 'docker compose -f deploy/compose/pieces.yaml';
    const image = `docker inspect --format '{{.Config.Image}}' $(${compose} ps --quiet dns-gateway-2)`;
    const hasTtl = (port: number, ttl: number): Promise<unknown> =>
      prints(`dig @127.0.0.1 -p ${port} web.service.consul +noall +answer`, new RegExp(`\\s${ttl}\\s+IN\\s+A`));
    const reload = (ttl: number): Promise<string> =>
      run(`echo 'dns_config { service_ttl { "*" = "${ttl}s" } }' > deploy/compose/pieces/ttl.hcl
        ${compose} exec -T catalog-api tribune reload`);

    // On a busy machine, `--wait` can give up before the containers are healthy.
    await prints(
      `${compose} up --detach --wait; ${compose} exec -T catalog-api tribune services register -name=web`,
      /Registered/,
    );
    await reload(30);
    for (const port of [8600, 8601]) await hasTtl(port, 30);

    await run(`docker build -f deploy/examples/Dockerfile --target dns-gateway -t examples/dns-gateway .
      echo 'services: {dns-gateway-2: {image: examples/dns-gateway}}' > swap.yaml
      ${compose} -f swap.yaml up --detach --wait --no-deps dns-gateway-2`);
    await hasTtl(8601, 0);
    expect(await run(image)).toBe('examples/dns-gateway\n');
    await reload(40);
    await hasTtl(8600, 40);

    await prints(`${compose} up --detach --wait --no-deps dns-gateway-2; ${image}`, /^tribune\/dns-gateway$/m);
    await hasTtl(8601, 40);
  });
});

it("the README's three uses work when they are pasted into one shell", async () => {
  const readme = readFileSync(join(ROOT, 'README.md'), 'utf8');
  const uses = readme.match(/(?<=```sh\n)[^`]*docker compose[^`]*/g)!;
  expect(uses).toHaveLength(3);
  const output = await run(`${uses.join('')}docker compose ps dns-gateway`);
  expect(output.match(/^server-\d +\S+ +ready/gm)!.length).toBeGreaterThanOrEqual(15);
  expect(output).toMatch(/^core +pass.*\naliases +unsupported/m);
  expect(output).toMatch(/dns-gateway-\d+ +examples\/dns-gateway .* Up /);
  for (const n of [1, 2, 3]) expect(output).toContain(`"server-${n}"`);
});

it('the Compose files are separate projects, so that none inherits the network of another', async () => {
  const name = (file: string): Promise<string> =>
    run(`unset COMPOSE_PROJECT_NAME; docker compose -f deploy/compose/${file}.yaml config | grep '^name:'`);
  expect(new Set(await Promise.all(['secure-cluster', 'components', 'pieces', 'mesh'].map(name))).size).toBe(4);
});
