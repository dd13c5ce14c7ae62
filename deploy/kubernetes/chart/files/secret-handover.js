// The hand-over of chart 0.3.0: one Secret, which all client pods share, holds a node's data directory between two pods.
const fs = require('node:fs');
const { request } = require('node:https');
const { dirname, join } = require('node:path');
const { text } = require('node:stream/consumers');
const { gunzipSync, gzipSync } = require('node:zlib');

// A Secret holds 1 MiB.
const BYTES_MAX = 768 << 10;
const AGE_MS_MAX = 900_000;
const ATTEMPTS = 3;

function ask({ credentials, host, port }, path, patch) {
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

async function call(api, path, patch, attempt = 1) {
  const { status, body } = await ask(api, path, patch).catch(({ message }) => ({ status: 503, body: message }));
  if (status === 200) return JSON.parse(body);
  if (status < 429 || attempt === ATTEMPTS) throw new Error(`${path}: ${body.trim()}`);
  await new Promise((resolve) => setTimeout(resolve, 500));
  return call(api, path, patch, attempt + 1);
}

// An entry is the time of its sending, and then the compressed files.
const isRecent = (entry) => Date.now() - Buffer.from(entry, 'base64').readDoubleBE() < AGE_MS_MAX;

function entryOf(directory, names) {
  const files = names.map((name) => [name, fs.readFileSync(join(directory, name), 'latin1')]);
  const entry = Buffer.concat([Buffer.alloc(8), gzipSync(JSON.stringify(files))]);
  entry.writeDoubleBE(Date.now());
  return entry;
}

function unpack(directory, entry) {
  for (const [name, content] of JSON.parse(gunzipSync(Buffer.from(entry, 'base64').subarray(8)))) {
    const path = join(directory, join('/', name));
    fs.mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    fs.writeFileSync(path, content, { encoding: 'latin1', mode: 0o600 });
  }
}

exports.secretHandover = (credentials, directory, environment) => {
  const { POD_NAMESPACE, NODE_NAME, DAEMON_SET, TEMPLATE_GENERATION } = environment;
  const api = { credentials, host: environment.KUBERNETES_SERVICE_HOST, port: environment.KUBERNETES_SERVICE_PORT };
  const secret = (patch) => call(api, `/api/v1/namespaces/${POD_NAMESPACE}/secrets/${DAEMON_SET}-handover`, patch);
  return {
    // The DaemonSet, or the permission to read it, ends when the release is uninstalled.
    async isReplaced() {
      const { metadata } = await call(api, `/apis/apps/v1/namespaces/${POD_NAMESPACE}/daemonsets/${DAEMON_SET}`);
      const generation = Number(metadata.annotations['deprecated.daemonset.template.generation']);
      return !metadata.deletionTimestamp && generation > Number(TEMPLATE_GENERATION);
    },

    async send() {
      const names = fs.readdirSync(directory, { recursive: true }).filter((name) => fs.lstatSync(join(directory, name)).isFile());
      const { data = {} } = await secret();
      const abandoned = Object.keys(data).flatMap((node) => (isRecent(data[node]) ? [] : [[node, null]]));
      const store = (entry) => secret({ data: { ...Object.fromEntries(abandoned), [NODE_NAME]: entry.toString('base64') } });
      const whole = entryOf(directory, names);
      if (whole.length <= BYTES_MAX && (await store(whole).catch(() => false))) return;
      console.error('handover: the stored answers do not fit into the Secret, and are left out');
      await store(entryOf(directory, names.filter((name) => !name.startsWith('stored-answers'))));
    },

    async receive(isNew) {
      const entry = (await secret()).data?.[NODE_NAME];
      if (entry === undefined) return;
      if (isNew && isRecent(entry)) unpack(directory, entry);
      await secret({ data: { [NODE_NAME]: null } });
    },
  };
};
