// Every artifact passes these checks, as a server of a cluster with TLS and default-deny ACLs. They need only a shell beside the agent.
// The checks that need systemd or Kubernetes are in the tests of that lab.
import { curlWith, prints, type Shell } from './shell';

const API = 'http://127.0.0.1:8500';
const CURL = curlWith();

/** All servers need these settings, and a `net.ipv4.ping_group_range` that includes their group. */
export const CHECKLIST_SETTINGS = {
  ui_config: { enabled: true },
  external_checks: { enabled: true },
  enable_local_script_checks: true,
  checks: [{ name: 'script', args: ['sh', '-c', 'echo "the script has run"'], interval: '5s' }],
};

/** The server under test needs these settings, too. */
export const WORKERS = { pieces: { 'catalog-api': { instances: 2 }, 'dns-gateway': { instances: 2 } } };

export interface Subject {
  /** The environment of this shell has a management token. */
  readonly shell: Shell;
  /** Other agents reach the server at this address. */
  readonly address: string;
  /** This file has the CA of the certificate at port 8501. */
  readonly caFile: string;
  log(): Promise<string>;
}

export const CHECKLIST: Readonly<Record<string, (subject: Subject) => Promise<unknown>>> = {
  'it is ready': ({ shell }) => prints(shell, `curl -s ${API}/readyz`, /^ready/),

  async 'it serves HTTPS, and only a token may write'({ shell, caFile }) {
    const request = `--cacert ${caFile} -X PUT -d blue https://localhost:8501/v1/kv/checklist`;
    expect(await shell.run(`curl -sS ${request}`)).toContain('Permission denied');
    expect(await shell.run(`${CURL} ${request}`)).toContain('true');
    expect(await shell.run('tribune kv get checklist')).toContain('blue');
  },

  'it runs script checks': ({ shell }) =>
    prints(shell, `${CURL} ${API}/v1/agent/checks | jq -c '.script | [.Status, .Output]'`, /passing.*has run/),

  async 'it runs ping checks'({ shell, address }) {
    const node = { Node: 'pinged', Address: address, NodeMeta: { 'external-node': 'true', 'external-probe': 'true' } };
    await shell.run(`${CURL} -X PUT -d '${JSON.stringify(node)}' ${API}/v1/catalog/register`);
    await prints(shell, `${CURL} ${API}/v1/health/node/pinged`, /externalNodeHealth.*"Status":"passing"/);
  },

  async 'it runs workers'({ shell }) {
    const commands = await shell.run(`cat /proc/[0-9]*/cmdline 2> /dev/null | tr '\\0' '\\n' || true`);
    for (const piece of Object.keys(WORKERS.pieces)) expect(commands).toContain(piece);
  },

  async 'it serves the web UI and the manual'({ shell }) {
    const page = await shell.run(`curl -sSf ${API}/ui/`);
    expect(page).toContain('name="settings"');
    const script = new URL(/<script[^>]* src="([^"]+)"/.exec(page)![1]!, `${API}/ui/`);
    expect(await shell.run(`curl -sSf -o /dev/null -w '%{content_type}' ${script.href}`)).toContain('javascript');
    expect(await shell.run(`curl -sSf ${API}/ui/manual/index.html`)).toContain('Tribune');
  },

  async 'it has loaded its native modules'({ log }) {
    expect(await log()).not.toMatch(/TRIBUNE_NATIVE_MODULE|koffi/);
  },
};
