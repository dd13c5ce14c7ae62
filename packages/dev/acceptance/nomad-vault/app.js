// The workload of all jobs.
//   PORT       HTTP: / tells NAME, /health fails while the file SICK exists, /call?<url> asks another service,
//              /native?<service> calls it as a Connect native application
//   GRPC_PORT  grpc.health.v1, always SERVING
const fs = require('node:fs');
const http = require('node:http');
const http2 = require('node:http2');
const https = require('node:https');
const env = process.env;

const get = (url, options = {}) =>
  new Promise((resolve, reject) => {
    const request = (url.startsWith('https') ? https : http).get(
      url,
      { agent: false, timeout: 3000, ...options },
      (response) => {
        let text = '';
        response.on('data', (part) => (text += part)).on('end', () => resolve(text));
      },
    );
    request.on('error', reject).on('timeout', () => request.destroy(new Error('timeout')));
  });

async function native(service) {
  const secure = env.CONSUL_HTTP_SSL === 'true';
  const address = `10.77.0.1:${secure ? 8501 : 8500}`;
  const options = {
    headers: { 'X-Consul-Token': env.CONSUL_HTTP_TOKEN ?? '' },
    ca: secure ? fs.readFileSync('/run/w/consul-agent-ca.pem') : undefined,
  };
  const ask = async (path) => JSON.parse(await get(`http${secure ? 's' : ''}://${address}/v1/${path}`, options));
  const [leaf, roots, [found]] = await Promise.all([
    ask(`agent/connect/ca/leaf/${env.NAME}`),
    ask('agent/connect/ca/roots'),
    ask(`health/connect/${service}?passing`),
  ]);
  return get(`https://${found.Service.Address}:${found.Service.Port}/`, {
    cert: leaf.CertPEM,
    key: leaf.PrivateKeyPEM,
    ca: roots.Roots.map((root) => root.RootCert),
    checkServerIdentity: (_, peer) =>
      peer.subjectaltname.includes(`/svc/${service}`) ? undefined : new Error('another service'),
  });
}

http
  .createServer((request, response) => {
    const [path, argument] = request.url.split('?');
    if (path === '/health') return response.writeHead(env.SICK && fs.existsSync(env.SICK) ? 500 : 200).end();
    const answer = path === '/call' ? get(argument) : path === '/native' ? native(argument) : Promise.resolve(env.NAME);
    answer.then(
      (text) => response.end(text),
      (error) => response.writeHead(502).end(`failed: ${error.message}`),
    );
  })
  .listen(Number(env.PORT), env.HOST ?? '0.0.0.0');

if (env.GRPC_PORT) {
  const server = http2.createServer().on('stream', (stream) => {
    stream.on('error', () => {}).resume();
    stream.respond({ ':status': 200, 'content-type': 'application/grpc' }, { waitForTrailers: true });
    stream
      .on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '0' }))
      .end(Buffer.from([0, 0, 0, 0, 2, 8, 1]));
  });
  server.listen(Number(env.GRPC_PORT));
}
