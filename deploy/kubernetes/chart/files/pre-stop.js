// Kubernetes ends a pod in the same way whether it replaces it or not. A newer template in the DaemonSet shows that it does.
// The agent then gets SIGQUIT, which stops it for a restart. In every other case the SIGTERM after this hook makes it leave.
const { readFileSync } = require('node:fs');
const { get } = require('node:https');
const { text } = require('node:stream/consumers');

const [credentials, path, pid] = process.argv.slice(-3);
const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port, TEMPLATE_GENERATION } = process.env;
const headers = { Authorization: `Bearer ${readFileSync(`${credentials}/token`, 'utf8')}` };
const ca = readFileSync(`${credentials}/ca.crt`);

get({ host, port, path, headers, ca, signal: AbortSignal.timeout(5000) }, async (response) => {
  const body = await text(response);
  // The DaemonSet, or the permission to read it, ends when the release is uninstalled.
  if (response.statusCode !== 200) return;
  const { annotations, deletionTimestamp } = JSON.parse(body).metadata;
  const generation = annotations['deprecated.daemonset.template.generation'];
  if (!deletionTimestamp && Number(generation) > Number(TEMPLATE_GENERATION)) process.kill(Number(pid), 'SIGQUIT');
});
