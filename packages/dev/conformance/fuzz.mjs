#!/usr/bin/env node
// Sends random requests, made from an agent's OpenAPI document, and reports answers that another agent would not give.
//
//   node fuzz.mjs --a http://127.0.0.1:8500 [--b http://127.0.0.1:18500] [--requests 200000] [--seconds 60] [--seed 1]
//
// With --b (Consul), the status codes of both are compared. Without it, every 5xx is reported. An agent that does not answer
// ends the run with exit code 2.
//
// --token SECRET is for an agent that denies by default, and a token with all permissions. It is used to fill the agent. The random
// requests come without it: answers that show what was stored are reported, and changes of the state.
import http from 'node:http';
import { parseArgs } from 'node:util';
import { exchange } from './lib/http.mjs';
import { seeded, Values } from './lib/from-schema.mjs';
import { Intruder } from './lib/intruder.mjs';

const text = (value) => ({ type: 'string', default: value });
const { values: options } = parseArgs({
  options: {
    a: text('http://127.0.0.1:8500'),
    b: { type: 'string' },
    token: { type: 'string' },
    requests: text('200000'),
    seconds: text('600'),
    seed: text('1'),
  },
});

/** They end, stop or empty the agent, or never end themselves; or Consul does not have them. */
const LEFT_OUT =
  /^\/(?!v1)|\/v1\/(agent\/(leave|monitor|metrics\/stream|join|force-leave|reload|host)|snapshot|openapi|operator\/raft)/;

const bases = [options.a, options.b].filter(Boolean);
const agents = new Map(bases.map((base) => [base, new http.Agent({ keepAlive: true })]));
const ask = (base, request) => exchange(base, { ...request, agent: agents.get(base), timeout: 10_000 });

async function main() {
  const document = JSON.parse((await ask(options.a, { path: '/v1/openapi.json' })).body);
  const values = new Values(document, seeded(Number(options.seed)));
  const operations = Object.entries(document.paths).flatMap(([path, item]) =>
    LEFT_OUT.test(path) && !(options.token && path.startsWith('/v1'))
      ? []
      : Object.entries(item).map(([method, operation]) => ({ path, method, operation })),
  );
  const intruder = options.token && new Intruder((request) => ask(options.a, request), options.token, values);
  await intruder?.prepare();
  const groups = new Map();
  const end = Date.now() + Number(options.seconds) * 1000;
  let count = 0;
  for (; count < Number(options.requests) && Date.now() < end; count++) {
    const { path, method, operation } = values.pick(operations);
    let request = { method: method.toUpperCase(), path: targetOf(path, operation, document, values) };
    const body = bodyOf(operation, values);
    if (body !== undefined) request.body = body;
    if (intruder) request = intruder.disguised(request);
    const answers = await Promise.all(bases.map((base) => ask(base, request)));
    const lost = answers.findIndex(({ error }) => error !== undefined);
    if (lost === 0 && !(await ask(options.a, { path: '/v1/status/leader' })).status) {
      console.log(`no answer after ${count} requests: ${JSON.stringify(request)}`);
      return 2;
    }
    const problem = intruder?.problemOf(request, answers[0]);
    const isExpected = intruder ? problem === undefined : isAsExpected(answers);
    if (!isExpected) note(groups, [request.method, path, problem].join(' '), request, answers);
  }
  for (const { times, line, request, shown } of [...groups.values()].sort((a, b) => b.times - a.times)) {
    console.log(`\n${times} x ${line}\n  ${request.path}`);
    if (request.body) console.log(`  ${request.body.slice(0, 800)}`);
    for (const one of shown) console.log(`    ${one.replace(/\s+/g, ' ')}`);
  }
  const changes = (await intruder?.changes()) ?? [];
  for (const change of changes) console.log(`\nchanged: ${change}`);
  console.log(`\n${count} requests, ${groups.size + changes.length} kinds of differences`);
  return groups.size + changes.length > 0 ? 1 : 0;
}

function targetOf(path, operation, document, values) {
  const filled = path.replace(/\{\w+\}/g, () => encodeURIComponent(values.text() || 'web'));
  const query = operation.parameters
    .map((one) => (one.$ref ? document.components.parameters[one.$ref.split('/').pop()] : one))
    .filter((one) => one.in === 'query' && values.chance(one.required ? 0.95 : 0.08))
    .map(({ name, schema }) => {
      const value = name === 'dc' ? values.pick(['dc1', 'dc1', 'dc9']) : values.of(schema.items ?? schema);
      return `${name}=${encodeURIComponent(typeof value === 'object' ? JSON.stringify(value) : value)}`;
    });
  // A blocking query ends at once.
  if (query.some((one) => one.startsWith('index='))) query.push('wait=1ms');
  return query.length === 0 ? filled : `${filled}?${query.join('&')}`;
}

function bodyOf({ requestBody }, values) {
  if (!requestBody || values.chance(0.02)) return undefined;
  const json = requestBody.content['application/json'];
  if (!json || values.chance(0.01)) return values.text();
  return JSON.stringify(values.of(json.schema));
}

function isAsExpected(answers) {
  const [a, b] = answers.map(({ status, error }) => status ?? error);
  // Consul closes the connection when it panics.
  return b === undefined ? a < 500 : a === b || (typeof b === 'string' && a < 600);
}

/** One example of each kind of difference is kept. */
function note(groups, line, request, answers) {
  const shown = answers.map(({ status, error, body }) => `${status ?? error} ${String(body ?? '').slice(0, 300)}`);
  const key = [line, ...shown.map((one) => one.replace(/"[^"]*"|'[^']*'|\d+(?! )/g, '').slice(0, 60))].join('\n');
  const group = groups.get(key) ?? { times: 0, line, request, shown };
  group.times++;
  groups.set(key, group);
}

process.exit(await main());
