// This program runs in a pod. It registers the service `web`, and then uses each Service of the chart, always on new connections.
// `/report` returns what has happened since the last report.
const { Resolver, lookup } = require('node:dns/promises');
const { once } = require('node:events');
const { createServer } = require('node:http');
const { text } = require('node:stream/consumers');

const { POD_IP, CONSUL_HTTP_ADDR, CONSUL_HTTP_TOKEN } = process.env;
const { protocol, port } = new URL(CONSUL_HTTP_ADDR);
const { request } = require(protocol === 'https:' ? 'node:https' : 'node:http');
const LIMIT_MS = 10_000;
const INTERVAL_MS = 400;

async function ask({ address, servername }, path, body) {
  const headers = { 'X-Consul-Token': CONSUL_HTTP_TOKEN };
  const options = { method: body ? 'PUT' : 'GET', agent: false, headers, signal: AbortSignal.timeout(LIMIT_MS) };
  const [response] = await once(
    request(`${protocol}//${address}:${port}/v1${path}`, { ...options, servername }).end(body),
    'response',
  );
  const answer = await text(response);
  if (response.statusCode !== 200) throw new Error(`${response.statusCode} ${answer}`);
  return answer;
}

function expectOwnAddress(answer) {
  if (!answer.includes(POD_IP)) throw new Error(`the instance is missing in ${answer}`);
}

async function resolve(server) {
  const resolver = new Resolver({ timeout: LIMIT_MS, tries: 1 });
  resolver.setServers([server]);
  return resolver.resolve4('web.service.consul');
}

async function main() {
  const find = async (servername) => ({ ...(await lookup(servername, 4)), servername });
  const [servers, client, dns] = await Promise.all(
    ['tribune', 'tribune-client', 'tribune-dns'].map((name) => find(`${name}.tribune`)),
  );
  const requests = {
    write: () => ask(servers, '/kv/app/time', String(Date.now())),
    health: () => ask(client, '/health/service/web?passing&stale').then(expectOwnAddress),
    dns: () => resolve(dns.address).then(expectOwnAddress),
  };
  let report = { succeeded: 0, failures: [] };
  createServer(({ url }, response) => {
    if (url !== '/report') return void response.end();
    response.end(JSON.stringify(report));
    report = { succeeded: 0, failures: [] };
  }).listen(8080);
  const Check = { HTTP: `http://${POD_IP}:8080/`, Interval: '5s', Status: 'passing' };
  await ask(client, '/agent/service/register', JSON.stringify({ Name: 'web', Address: POD_IP, Port: 8080, Check }));
  setInterval(() => {
    for (const [name, send] of Object.entries(requests))
      send().then(
        () => report.succeeded++,
        ({ message }) => report.failures.push(`${name} at ${new Date().toISOString()}: ${message}`),
      );
  }, INTERVAL_MS);
}

void main();
