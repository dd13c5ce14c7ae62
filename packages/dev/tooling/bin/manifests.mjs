#!/usr/bin/env node
// Checks deploy/kubernetes and deploy/monitoring: renders the chart and the overlays, compares them with each other, and
// validates the result against the schemas of Kubernetes. `--write` renders the kustomize base from the chart again.
// Tools that are not installed are installed into the user's cache folder.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from './setup.mjs';

const KUBERNETES_VERSIONS = ['1.34', '1.35', '1.36', '1.37'];
const TOOLS = join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'tribune', 'tools');
const KUBERNETES = join(root, 'deploy', 'kubernetes');
const CHART = join(KUBERNETES, 'chart');
const MODES = ['secure', 'manual'];

/** Files of the kustomize base and the part of the chart that each is rendered from. */
const RENDERED = [
  ...MODES.flatMap((mode) =>
    [
      { file: 'base/server.yaml', template: 'server.yaml', values: [] },
      { file: 'base/dns.yaml', template: 'dns.yaml', values: [] },
      ...(mode === 'secure' ? [{ file: 'base/tokens.yaml', template: 'tokens.yaml', values: [] }] : []),
      { file: 'client/client.yaml', template: 'client.yaml', values: ['client.enabled=true', 'client.handover=none'] },
      { file: 'client-node-handover/client.yaml', template: 'client.yaml', values: ['client.enabled=true'] },
    ].map(({ file, template, values }) => ({ file: `${mode}/${file}`, template, values: [`mode=${mode}`, ...values] })),
  ),
  {
    file: 'coredns.yaml',
    template: 'coredns.yaml',
    values: ['mode=secure', 'dns.coredns=true', 'dns.clusterIP=10.96.0.53'],
  },
];
const OVERLAYS = MODES.flatMap((mode) =>
  ['base', 'overlays/development', 'overlays/production'].map((path) => `${mode}/${path}`),
);
/** Values that enable all options of the chart. */
const ALL_VALUES = [
  'client.enabled=true',
  'client.handover=none',
  'client.tolerations[0].operator=Exists',
  'configSecret=gossip',
  'dns.coredns=true',
  'dns.clusterIP=10.96.0.53',
  'dns.gateways=2',
  'imagePullSecrets[0].name=login',
  'podSecurityContext.runAsUser=',
  'securityContext.readOnlyRootFilesystem=false',
  'server.nodeSelector.dedicated=true',
  'server.serviceAccount.name=vault',
  'server.replicas=5',
  'server.config.log_level=debug',
  'server.requireSeparateNodes=false',
  'server.storage.storageClassName=fast',
];
const COMPONENT_VALUES = [...ALL_VALUES, 'components.enabled=true', 'components.catalog-api.replicas=2'];

function run(command, argv, options = {}) {
  const { status, stdout, stderr, error } = spawnSync(command, argv, { encoding: 'utf8', ...options });
  if (error || status !== 0)
    throw new Error(`${command} ${argv.join(' ')}\n${error?.message ?? `${stdout}${stderr}`.trim()}`);
  return stdout;
}

const has = (command, ...argv) => spawnSync(command, argv).status === 0;

/** The command itself if it is installed, otherwise the path of a copy in the cache folder. */
function tool(name, probe, needs, install) {
  if (has(name, probe)) return name;
  const path = join(TOOLS, 'bin', name);
  if (existsSync(path)) return path;
  const missing = needs.filter(([command, argument]) => !has(command, argument));
  if (missing.length > 0) throw new Error(`missing: ${name}, or ${missing[0][0]} to install it`);
  console.log(`Installing ${name}...`);
  mkdirSync(join(TOOLS, 'bin'), { recursive: true });
  install(path);
  return path;
}

const goTool = (name, module) =>
  tool(name, 'version', [['go', 'version']], () =>
    run('go', ['install', module], { env: { ...process.env, GOBIN: join(TOOLS, 'bin') } }),
  );

function kubernetesValidate() {
  const venv = join(TOOLS, 'python');
  const path = join(venv, 'bin', 'kubernetes-validate');
  if (existsSync(path)) return path;
  if (!has('python3', '-c', 'import venv, ensurepip')) throw new Error('missing: python3 with venv');
  console.log('Installing kubernetes-validate...');
  run('python3', ['-m', 'venv', venv]);
  run(join(venv, 'bin', 'pip'), ['install', '--quiet', 'kubernetes-validate==1.37.0']);
  return path;
}

/** Debian's package is only unpacked, so that no server is started. */
function promtool() {
  const needs = [
    ['apt-get', '--version'],
    ['dpkg-deb', '--version'],
  ];
  return tool('promtool', '--version', needs, (path) => {
    const folder = mkdtempSync(join(tmpdir(), 'promtool-'));
    run('apt-get', ['download', 'prometheus'], { cwd: folder });
    run('sh', ['-c', 'dpkg-deb -x prometheus_*.deb . && cp usr/bin/promtool "$0"', path], { cwd: folder });
    rmSync(folder, { recursive: true });
  });
}

/** A helm that was built by `go install` uses an old Kubernetes version by default. */
const KUBERNETES_VERSION = ['--kube-version', KUBERNETES_VERSIONS.at(-1)];
const set = (values) => values.flatMap((value) => ['--set', value]);

const renderChart = (helm, release, argv) => run(helm, ['template', release, CHART, ...KUBERNETES_VERSION, ...argv]);

function render(helm, { template, values }) {
  const rendered = renderChart(helm, 'tribune', ['--show-only', `templates/${template}`, ...set(values)]);
  // The chart's Job has a new name in each revision. Helm 4 ends with an empty line more than Helm 3.
  return `${rendered
    .replace(/^---\n# Source: .*\n/gm, '---\n')
    .replace(/^---\n/, '')
    .replace(/ +# A Job can .*\n( +name: tribune-tokens)-\w+/, '$1')
    .trimEnd()}\n`;
}

/** The kustomize base is rendered from the chart. */
function compareBase(helm, shouldWrite) {
  for (const part of RENDERED) {
    const path = join(KUBERNETES, part.file);
    const rendered = render(helm, part);
    if (shouldWrite) writeFileSync(path, rendered);
    else if (readFileSync(path, 'utf8') !== rendered)
      throw new Error(`${part.file} differs from the chart: npm run manifests -- --write`);
  }
}

function validate(name, manifests, folder) {
  const path = join(folder, `${name.replaceAll('/', '-')}.yaml`);
  writeFileSync(path, manifests);
  for (const version of KUBERNETES_VERSIONS)
    run(kubernetesValidate(), ['--strict', '--quiet', '--kubernetes-version', version, path]);
  console.log(`valid for Kubernetes ${KUBERNETES_VERSIONS.join(', ')}: ${name}`);
}

function checkKubernetes(folder) {
  const helm = goTool('helm', 'helm.sh/helm/v3/cmd/helm@v3.22.1');
  const kustomize = goTool('kustomize', 'sigs.k8s.io/kustomize/kustomize/v5@v5.7.1');
  compareBase(helm, process.argv.includes('--write'));
  for (const mode of MODES) {
    const chart = (release, values) => renderChart(helm, release, set([`mode=${mode}`, ...values]));
    run(helm, ['lint', '--strict', CHART, ...KUBERNETES_VERSION, ...set([`mode=${mode}`])]);
    validate(`${mode} chart`, chart('tribune', []), folder);
    validate(
      `${mode} chart with all options`,
      chart('other', [...ALL_VALUES, `tls.enabled=${mode === 'manual'}`]),
      folder,
    );
    validate(`${mode} chart with separate components`, chart('other', COMPONENT_VALUES), folder);
  }
  for (const overlay of OVERLAYS) validate(overlay, run(kustomize, ['build', join(KUBERNETES, overlay)]), folder);
  validate('coredns', readFileSync(join(KUBERNETES, 'coredns.yaml'), 'utf8'), folder);
}

function checkMonitoring() {
  const command = promtool();
  const cwd = join(root, 'deploy', 'monitoring');
  run(command, ['check', 'rules', '--lint-fatal', 'alerts.yaml'], { cwd });
  run(command, ['test', 'rules', 'alerts.test.yaml'], { cwd });
  console.log('valid: alert rules');
}

const folder = mkdtempSync(join(tmpdir(), 'tribune-manifests-'));
try {
  checkMonitoring();
  checkKubernetes(folder);
} catch (error) {
  console.error(error.message);
  process.exitCode = 1;
} finally {
  rmSync(folder, { recursive: true, force: true });
}
