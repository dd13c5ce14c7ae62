// The steps of run-client.sh that use the Kubernetes API. A Secret holds a node's data directory between two pods.
const { createHash } = require('node:crypto');
const fs = require('node:fs');
const { request } = require('node:https');
const { dirname, join } = require('node:path');
const { text } = require('node:stream/consumers');
const { gunzipSync, gzipSync } = require('node:zlib');

const [credentials, dataDirectory, step] = process.argv.slice(-3);
const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port } = process.env;
const { POD_NAMESPACE, NODE_NAME, DAEMON_SET, TEMPLATE_GENERATION } = process.env;
const SECRET = `/api/v1/namespaces/${POD_NAMESPACE}/secrets/${DAEMON_SET}-handover`;
const NODE_ID = join(dataDirectory, 'node-id');
// A Secret holds 1 MiB.
const BYTES_MAX = 768 << 10;
const AGE_MS_MAX = 900_000;
const ATTEMPTS = 3;

function ask(path, patch) {
  const token = fs.readFileSync(join(credentials, 'token'), 'utf8');
  const headers = { Authorization: `Bearer ${token}`, 'Content-Type': 'application/merge-patch+json' };
  const options = { host, port, path, headers, ca: fs.readFileSync(join(credentials, 'ca.crt')) };
  return new Promise((resolve, reject) =>
    request({ ...options, method: patch ? 'PATCH' : 'GET', signal: AbortSignal.timeout(2000) }, (response) =>
      text(response).then((body) => resolve({ status: response.statusCode, body }), reject),
    )
      .on('error', reject)
      .end(JSON.stringify(patch)),
  );
}

async function call(path, patch, attempt = 1) {
  const { status, body } = await ask(path, patch).catch(({ message }) => ({ status: 503, body: message }));
  if (status === 200) return JSON.parse(body);
  if (status < 429 || attempt === ATTEMPTS) throw new Error(`${path}: ${body.trim()}`);
  await new Promise((resolve) => setTimeout(resolve, 500));
  return call(path, patch, attempt + 1);
}

// An entry is the time of its sending, and then the compressed files.
const isRecent = (entry) => Date.now() - Buffer.from(entry, 'base64').readDoubleBE() < AGE_MS_MAX;

function entryOf(names) {
  const files = names.map((name) => [name, fs.readFileSync(join(dataDirectory, name), 'latin1')]);
  const entry = Buffer.concat([Buffer.alloc(8), gzipSync(JSON.stringify(files))]);
  entry.writeDoubleBE(Date.now());
  return entry;
}

function unpack(entry) {
  for (const [name, content] of JSON.parse(gunzipSync(Buffer.from(entry, 'base64').subarray(8)))) {
    const path = join(dataDirectory, join('/', name));
    fs.mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    fs.writeFileSync(path, content, { encoding: 'latin1', mode: 0o600 });
  }
}

const STEPS = {
  // The DaemonSet, or the permission to read it, ends when the release is uninstalled.
  async 'is-replaced'() {
    const { metadata } = await call(`/apis/apps/v1/namespaces/${POD_NAMESPACE}/daemonsets/${DAEMON_SET}`);
    const generation = Number(metadata.annotations['deprecated.daemonset.template.generation']);
    if (metadata.deletionTimestamp || !(generation > Number(TEMPLATE_GENERATION))) process.exitCode = 1;
  },

  async send() {
    const names = fs.readdirSync(dataDirectory, { recursive: true }).filter((name) => fs.lstatSync(join(dataDirectory, name)).isFile());
    let entry = entryOf(names);
    if (entry.length > BYTES_MAX) {
      console.error('handover: the stored answers are too large, and are left out');
      entry = entryOf(names.filter((name) => !name.startsWith('stored-answers')));
    }
    const { data = {} } = await call(SECRET);
    const abandoned = Object.keys(data).flatMap((node) => (isRecent(data[node]) ? [] : [[node, null]]));
    await call(SECRET, { data: { ...Object.fromEntries(abandoned), [NODE_NAME]: entry.toString('base64') } });
  },

  async receive() {
    // A container that restarts in its pod still has its data.
    const isNew = !fs.existsSync(NODE_ID);
    // With the same ID, the cluster accepts the agent at once even if no data arrives.
    const hash = createHash('sha256').update(`${POD_NAMESPACE}/${DAEMON_SET}/${NODE_NAME}`).digest('hex');
    if (isNew) fs.writeFileSync(NODE_ID, hash.match(/(.{8})(.{4})(.{4})(.{4})(.{12})/).slice(1).join('-'), { mode: 0o600 });
    const entry = (await call(SECRET)).data?.[NODE_NAME];
    if (entry === undefined) return;
    if (isNew && isRecent(entry)) unpack(entry);
    await call(SECRET, { data: { [NODE_NAME]: null } });
  },
};

STEPS[step]().catch(({ message }) => {
  console.error(`handover: the step ${step} has failed: ${message}`);
  process.exitCode = 1;
});
