import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { eventually, freePort, ROOT } from '@tribune/testkit';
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

  it('start a cluster, and end with TLS, ACLs, an audit log, a backup and a scrape', async () => {
    const servesDnsAndUi = async (): Promise<void> => {
      await prints('dig @127.0.0.1 -p 8600 web.service.consul +short', /^[\d.]+$/m);
      await prints(`curl -sf ${API}/ui/`, /name="settings"/);
    };
    const curl = 'curl -sf --cacert deploy/compose/certificates/consul-agent-ca.pem';
    const web = `${curl} 'https://localhost:8501/v1/health/service/web?passing'`;
    await during(blocks.claim('containers', 'cluster.yaml up'), servesDnsAndUi);
    await during(blocks.claim('containers', 'tls ca create'), () => prints(web, /"Node": ?"client"/));

    const steps = ['tribune keygen', 'acl bootstrap', 'snapshot save', 'promtool'];
    await run(steps.map((text) => blocks.claim('containers', text)).join(''));
    await servesDnsAndUi();
    const manager = `cd deploy/compose/secrets
      export CONSUL_HTTP_ADDR=https://localhost:8501 CONSUL_CACERT=ca.pem CONSUL_HTTP_TOKEN_FILE=management.token`;
    await prints(`${manager}\ntribune operator raft list-peers`, /( true .*\n.*){3}/);
    await prints(`${manager}\ntribune members`, /( alive .*\n.*){4}/);
    expect(await run(`${manager}\ntribune info`)).toMatch(/encrypted = true/);
    expect(await run(`curl -s -X PUT ${API}/v1/kv/color`)).toContain('Permission denied');
    await prints('docker compose -f deploy/compose/cluster.yaml exec client cat data/audit.json', /\/v1\/kv\/color/);

    const prometheus = `127.0.0.1:${await freePort()}`;
    await during(`${manager}\nprometheus --config.file=scrape.yaml --web.listen-address=${prometheus}`, () =>
      prints(`promtool query instant http://${prometheus} 'sum(up)'`, /=> 3 /),
    );
    expect(await run(`${manager}\ntribune snapshot restore backup.snap`)).toContain('Restored');
  });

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
  expect(new Set(await Promise.all(['cluster', 'components', 'pieces', 'mesh'].map(name))).size).toBe(4);
});
