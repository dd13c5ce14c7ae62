#!/usr/bin/env node
// Differential HTTP checker: sends the same ordered requests to two agents and compares
// the answers. See README.md.
//
//   node diff-http.mjs --a http://127.0.0.1:21500 --b http://127.0.0.1:22500 [--profile dev]
//
//   --profile P     cases of this profile only (dev, acl); agents must be configured for it
//   --only RE       scenarios or cases whose name matches (a scenario's earlier requests still run)
//   --record FILE   write A's normalised answers;  --golden FILE  compare A with such a file instead of B
//   --ports-a / --ports-b  server=N,serf_lan=N,serf_wan=N,dns=N,grpc=N  (else read from /v1/agent/self)
//   --results FILE  "name <tab> pass|fail <tab> status of A";  --json FILE  all differences
//   --ignore KINDS  comma list of difference kinds not counted (status header type key value length
//                   order text layout index timing bodyEmpty transport) or places (header.x-consul-index, $[0].Node)
//   --in-namespace  enable tenants, and ask every case inside a namespace (lib/namespace.mjs)
//   --list          only print the case names
import fs from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { exchange, rawExchange } from './lib/http.mjs';
import { parseJson } from './lib/json.mjs';
import { Side, normalizeResponse } from './lib/normalize.mjs';
import { compareResponses } from './lib/compare.mjs';
import * as namespace from './lib/namespace.mjs';

const here = path.dirname(fileURLToPath(import.meta.url));

function parseArgs(argv) {
  const o = { profile: 'dev' };
  for (let i = 0; i < argv.length; i++) {
    const k = argv[i].replace(/^--/, '');
    if (['list', 'verbose', 'quiet', 'no-expected', 'no-fixtures', 'in-namespace'].includes(k)) o[k] = true;
    else o[k] = argv[++i];
  }
  return o;
}

export async function loadScenarios(profile) {
  const dir = path.join(here, 'cases', 'http');
  const out = [];
  for (const f of fs
    .readdirSync(dir)
    .filter((n) => n.endsWith('.mjs'))
    .sort()) {
    const m = (await import(path.join(dir, f))).default;
    for (const s of Array.isArray(m) ? m : [m]) if (s.profile === profile) out.push(s);
  }
  return out;
}

const sleep = (ms) => new Promise((r) => setTimeout(r, ms));

function lookup(v, p) {
  let cur = v;
  for (const part of p
    .replace(/\[(\d+)\]/g, '.$1')
    .split('.')
    .filter(Boolean)) {
    if (cur === null || cur === undefined) return undefined;
    cur = cur[part];
  }
  return cur;
}

function subst(text, side) {
  return text.replace(/\{\{(\w+)\}\}/g, (_, k) => {
    const v = side.vars[k];
    return v === undefined ? `unset-${k}` : String(v);
  });
}

function encodeBody(body, side) {
  if (body === undefined) return undefined;
  if (Buffer.isBuffer(body)) return body;
  if (typeof body === 'string') return Buffer.from(subst(body, side));
  if (typeof body === 'function') return body(side.vars, side.blobs);
  return Buffer.from(subst(JSON.stringify(body), side));
}

/** With ACLs, the namespace can be created only after the case that bootstraps them. */
async function enterNamespace(side, profile) {
  const { root } = side.vars;
  if (side.isInNamespace || (profile === 'acl' && !root)) return;
  await namespace.createNamespace(side.base, profile === 'acl' ? { 'X-Consul-Token': root } : {});
  side.isInNamespace = true;
}

/** The time limits of the cases are those of an idle machine. A busy one gets this much more. */
const PATIENCE_MS = 30000;
const NEVER_HELD = 'awaited condition never held';

/** A blocking query that should return early is late only if it has waited for its whole time. */
function latestMs({ ms: [, expectedMs], path: url }) {
  const waitMs = 1000 * Number(/[?&]wait=(\d+)s/.exec(url)?.[1] ?? 0);
  return waitMs > expectedMs ? waitMs - 100 : expectedMs + PATIENCE_MS;
}

/** @param {{ timing?: string }} [recorded] Consul's response, which tells whether the awaited condition ever holds */
export async function runStep(given, side, recorded) {
  const step = side.isInNamespace
    ? {
        ...given,
        headers: { ...namespace.NAMESPACE_HEADER, ...given.headers },
        body: namespace.bodyInNamespace(given.path, given.body),
      }
    : given;
  if (step.sleep) await sleep(step.sleep);
  const headers = Object.fromEntries(Object.entries(step.headers || {}).map(([k, v]) => [k, subst(v, side)]));
  const once = () =>
    step.raw
      ? rawExchange(side.base, subst(step.raw, side))
      : exchange(side.base, {
          method: step.method,
          path: subst(step.path, side),
          headers,
          body: encodeBody(step.body, side),
          chunked: step.chunked,
          stream: step.stream,
          timeout: step.timeout || 12000 + PATIENCE_MS,
        });
  let resp;
  const deadline = Date.now() + (step.untilMs || 8000) + (recorded && recorded.timing !== NEVER_HELD ? PATIENCE_MS : 0);
  for (;;) {
    const side2 = (step.meanwhile || []).map((m) =>
      sleep(m.after).then(() => {
        const sp = m.req.indexOf(' ');
        return exchange(side.base, {
          method: m.req.slice(0, sp),
          path: subst(m.req.slice(sp + 1), side),
          body: encodeBody(m.body, side),
          headers,
        });
      }),
    );
    resp = await once();
    await Promise.all(side2);
    if (!resp.error) {
      resp.text = resp.body.toString('utf8');
      try {
        resp.json = parseJson(resp.text);
      } catch {
        resp.json = undefined;
      }
    }
    if (!step.until) break;
    let ok = false;
    try {
      ok = !resp.error && step.until(resp, side.vars);
    } catch {
      ok = false;
    }
    if (ok) break;
    if (Date.now() > deadline) {
      resp.neverHeld = true;
      break;
    }
    await sleep(150);
  }
  for (const [name, where] of Object.entries(step.capture || {})) {
    if (resp.error) continue;
    if (where === 'raw') {
      side.blobs[name] = resp.body;
      continue;
    }
    const v = where.startsWith('header:') ? resp.headers[where.slice(7)] : lookup(resp.json, where);
    if (v !== undefined && v !== null) side.vars[name] = typeof v === 'object' ? JSON.stringify(v) : v;
  }
  side.tenantDifferences = side.isInNamespace ? namespace.tenantDifferences(resp, step) : [];
  if (side.isInNamespace) resp = namespace.responseInDefault(resp);
  const norm = normalizeResponse(side, resp, { ...step, body: step.compare });
  if (resp.neverHeld) norm.timing = NEVER_HELD;
  else if (step.ms)
    norm.timing = resp.ms < step.ms[0] ? 'too early' : resp.ms > latestMs(step) ? 'too late' : 'in time';
  if (step.index && !resp.error) {
    const cur = Number(resp.headers['x-consul-index']);
    if (step.index.vs) {
      const old = Number(side.vars[`IDX_${step.index.vs}`]);
      norm.index = cur > old ? 'grew' : cur === old ? 'same' : cur < old ? 'fell' : 'missing';
    }
    if (step.index.save) {
      side.vars[`IDX_${step.index.save}`] = cur;
      side.vars[step.index.save.toUpperCase()] = cur;
    }
  }
  if (step.extract && !resp.error) {
    try {
      const extracted = JSON.stringify((await step.extract(resp, side.vars)) ?? null);
      norm.extract = JSON.parse(side.isInNamespace ? namespace.textInDefault(extracted) : extracted);
    } catch (e) {
      norm.extract = `extract failed: ${e.message}`;
    }
  }
  return norm;
}

// A leader is needed. The rest is awaited for a while so that both agents start from the same
// state, but an agent that never gets there is compared all the same.
export async function waitReady(side, profile) {
  const end = Date.now() + 180000;
  for (;;) {
    const r = await exchange(side.base, { path: '/v1/status/leader', timeout: 3000 });
    if (!r.error && r.status === 200 && r.body.toString().length > 4) break;
    if (Date.now() > end) throw new Error(`${side.label} (${side.base}) has no leader`);
    await sleep(200);
  }
  side.vars.NODE = 'conf-node';
  const until = Date.now() + 20000;
  if (profile === 'acl') {
    // a new leader prepares it last, and it needs no token; the node follows soon after
    const isPrepared = async () =>
      (await exchange(side.base, { path: '/v1/connect/ca/roots', timeout: 3000 })).status === 200;
    while (!(await isPrepared()) && Date.now() < until) await sleep(200);
    await sleep(3000);
    return;
  }
  let missing = [];
  do {
    missing = [];
    const self = await exchange(side.base, { path: '/v1/agent/self', timeout: 3000 });
    let j = null;
    try {
      j = parseJson(self.body.toString());
    } catch {
      missing.push('/v1/agent/self');
    }
    if (j && j.Config) {
      side.vars.NODE = j.Config.NodeName;
      side.vars.NODEID = j.Config.NodeID;
      if (side.ports.size < 4 && j.Member && j.Member.Tags) {
        side.setPort(j.Member.Port, 'serf_lan');
        side.setPort(Number(j.Member.Tags.port), 'server');
        side.setPort(Number(j.Member.Tags.wan_join_port), 'serf_wan');
      }
    }
    const h = await exchange(side.base, { path: `/v1/health/node/${side.vars.NODE}`, timeout: 3000 });
    if (h.error || !/serfHealth/.test(h.body.toString())) missing.push('the serfHealth check');
    const n = await exchange(side.base, { path: `/v1/catalog/node/${side.vars.NODE}`, timeout: 3000 });
    if (n.error || !/consul-network-segment/.test(n.body.toString())) missing.push('the meta of its node');
    const c = await exchange(side.base, { path: '/v1/connect/ca/roots', timeout: 3000 });
    if (c.status !== 200) missing.push('/v1/connect/ca/roots');
    if (!missing.length) return;
    await sleep(200);
  } while (Date.now() < until);
  console.log(`note: ${side.label} still lacks ${missing.join(', ')}`);
}

export async function main(argv) {
  const o = parseArgs(argv);
  const scenarios = await loadScenarios(o.profile);
  if (o.list) {
    for (const s of scenarios) for (const st of s.steps) if (!st.fixture) console.log(st.name);
    return 0;
  }
  const stub = http.createServer((q, r) => {
    const code =
      { '/ok': 200, '/warn': 429, '/fail': 500, '/missing': 404, '/redirect': 302 }[q.url.split('?')[0]] || 200;
    r.writeHead(code, { 'content-type': 'text/plain', ...(code === 302 ? { location: '/ok' } : {}) });
    r.end(`stub ${q.method} ${code}`);
  });
  await new Promise((r) => stub.listen(Number(o.stub || 0), '127.0.0.1', r));
  const golden = o.golden ? JSON.parse(fs.readFileSync(o.golden, 'utf8')) : null;
  const sides = [new Side('A', o.a)];
  if (!golden && o.b) sides.push(new Side('B', o.b));
  sides.forEach((s, i) => {
    s.blobs = {};
    s.setPort(stub.address().port, 'stub');
    s.vars.STUB = `127.0.0.1:${stub.address().port}`;
    s.vars.STUBPORT = stub.address().port;
    for (const kv of (o[i ? 'ports-b' : 'ports-a'] || '').split(',').filter(Boolean))
      s.setPort(Number(kv.split('=')[1]), kv.split('=')[0]);
  });
  await Promise.all(sides.map((s) => waitReady(s, o.profile)));

  const ignore = new Set((o.ignore || '').split(',').filter(Boolean));
  const record = {};
  const rows = [];
  const all = [];
  const kinds = {};
  const perScenario = [];
  let pass = 0;
  let fail = 0;
  let refused = 0;
  let fixturesFailed = 0;
  const only = o.only ? new RegExp(o.only) : null;
  for (const sc of scenarios) {
    if (only && !sc.always && !only.test(sc.name) && !sc.steps.some((s) => only.test(s.name))) continue;
    const before = [pass, fail];
    const known = sides.map((s) => ({ ...s.vars }));
    for (const step of sc.steps) {
      if (o['in-namespace'] && namespace.namesTenant(step)) continue;
      if (o['in-namespace']) await enterNamespace(sides[0], o.profile);
      const norms = await Promise.all(sides.map((s) => runStep(step, s, golden?.[step.name])));
      const a = norms[0];
      const b = golden ? golden[step.name] || { error: 'not in golden file' } : norms[1] || a;
      record[step.name] = a;
      const diffs = [...compareResponses(a, b), ...sides[0].tenantDifferences].filter(
        (d) => !ignore.has(d.kind) && !ignore.has(d.at) && !(o['in-namespace'] && namespace.isTenantMember(d)),
      );
      refused = norms.some((n) => n.error === 'ECONNREFUSED') ? refused + 1 : 0;
      if (refused >= 5)
        throw new Error(`an agent is gone (${step.name}: ${norms.map((n) => n.error || n.status).join(' / ')})`);
      if (step.fixture) {
        const bad = diffs.filter((d) => d.kind === 'status' || d.kind === 'transport');
        if (bad.length) {
          fixturesFailed++;
          if (!o.quiet)
            console.log(
              `FIXTURE ${step.name}   [${step.method} ${step.path}]\n      A: ${bad[0].a}\n      B: ${bad[0].b}`,
            );
        }
        continue;
      }
      const counted = !only || only.test(sc.name) || only.test(step.name);
      if (!counted) continue;
      if (diffs.length === 0) pass++;
      else fail++;
      for (const d of diffs) kinds[d.kind] = (kinds[d.kind] || 0) + 1;
      rows.push(`${step.name}\t${diffs.length ? 'fail' : 'pass'}\t${a.status ?? a.error}`);
      if (diffs.length) {
        all.push({ name: step.name, request: `${step.method} ${step.path}`, diffs });
        if (!o.quiet) {
          console.log(`MISMATCH ${step.name}   [${step.method} ${step.path}]`);
          for (const d of diffs) console.log(`    ${d.kind} ${d.at}\n      A: ${d.a}\n      B: ${d.b}`);
        }
      } else if (o.verbose) console.log(`ok ${step.name} (${a.status})`);
    }
    // what one scenario captured is no business of the next, so that each can run without the others
    if (!sc.always)
      sides.forEach((s, i) => {
        s.vars = known[i];
      });
    perScenario.push(`${sc.name} ${pass - before[0]}/${pass + fail - before[0] - before[1]}`);
  }
  stub.close();
  console.log(`\nhttp/${o.profile}: ${pass + fail} cases, ${pass} same, ${fail} differing`);
  console.log(`same, by scenario: ${perScenario.join('  ')}`);
  if (fixturesFailed)
    console.log(
      `${fixturesFailed} fixtures (requests that only prepare) were answered differently; cases after them may differ for that reason`,
    );
  if (fail)
    console.log(
      `differences by kind: ${Object.entries(kinds)
        .sort((x, y) => y[1] - x[1])
        .map(([k, n]) => `${k}=${n}`)
        .join(' ')}`,
    );
  if (o.record) fs.writeFileSync(o.record, JSON.stringify(record, null, 1));
  if (o.json) fs.writeFileSync(o.json, JSON.stringify(all, null, 1));
  if (o.results) fs.writeFileSync(o.results, `${rows.join('\n')}\n`);
  return fail ? 1 : 0;
}

if (process.argv[1] && path.resolve(process.argv[1]) === fileURLToPath(import.meta.url)) {
  main(process.argv.slice(2)).then(
    (c) => process.exit(c),
    (e) => {
      console.error(e.stack);
      process.exit(2);
    },
  );
}
