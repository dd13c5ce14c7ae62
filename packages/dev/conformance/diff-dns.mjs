#!/usr/bin/env node
// DNS checker. Registers the fixtures of a profile over HTTP, asks the queries, and compares the
// answers with the recorded ones (golden/dns*.json) and, if a second agent is
// given, with that agent's answers. Needs the npm package dns-packet. See README.md.
//
//   node diff-dns.mjs --a 127.0.0.1:21501 --a-http http://127.0.0.1:21500 [--profile dns]
//                     [--b 127.0.0.1:22501 --b-http http://127.0.0.1:22500]
//
//   --profile P     dns | dns-tuned | dns-limits | dns-overlap | dns-acl | dns-recursor (agents must be configured for it, lib/agents.mjs)
//   --only RE       cases whose name matches         --no-fixtures   they are registered already
//   --upstream N    port on which this program plays the upstream server (dns-recursor)
//   --record FILE   write A's answers (this is how the expectations were made)
//   --golden FILE   use FILE as the expectations     --no-expected   do not use any
//   --results FILE / --json FILE / --list / --verbose / --quiet / --in-namespace   as in diff-http.mjs
import dgram from 'node:dgram';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { exchange } from './lib/http.mjs';
import { parseJson } from './lib/json.mjs';
import { compareValues } from './lib/compare.mjs';
import * as namespace from './lib/namespace.mjs';
import './cases/dns/cases.mjs';
import { casesOf, groups } from './lib/dns-cases.mjs';
import { fixtures, tokens, upstream } from './cases/dns/fixtures.mjs';

const here = path.dirname(fileURLToPath(import.meta.url));
const sleep = (ms) => new Promise((r) => setTimeout(r, ms));

async function startUpstream(port, packet) {
  const answer = (msg, isTcp) => {
    const q = packet.decode(msg);
    const { name, type } = q.questions[0];
    const r = upstream(name, type, isTcp);
    if (!r) return null;
    const flags = 0x80 | (q.flags & 0x100) | (r.truncated ? 0x200 : 0) | (r.rcode || 0);
    return packet.encode({
      type: 'response',
      id: q.id,
      flags,
      questions: q.questions,
      answers: r.answers || [],
      authorities: r.authorities || [],
    });
  };
  const u = dgram.createSocket('udp4');
  u.on('message', (m, peer) => {
    const a = answer(m, false);
    if (a) u.send(a, peer.port, peer.address);
  });
  await new Promise((r) => u.bind(port, '127.0.0.1', r));
  const t = net.createServer((s) => {
    let buf = Buffer.alloc(0);
    s.on('error', () => {});
    s.on('data', (d) => {
      buf = Buffer.concat([buf, d]);
      while (buf.length >= 2 && buf.length >= 2 + buf.readUInt16BE(0)) {
        const a = answer(buf.subarray(2, 2 + buf.readUInt16BE(0)), true);
        buf = buf.subarray(2 + buf.readUInt16BE(0));
        if (a) {
          const l = Buffer.alloc(2);
          l.writeUInt16BE(a.length);
          s.write(Buffer.concat([l, a]));
        }
      }
    });
  });
  await new Promise((r) => t.listen(port, '127.0.0.1', r));
  return () => {
    u.close();
    t.close();
  };
}

async function prepare(side, list, token) {
  const base = side.http;
  const headers = token ? { 'X-Consul-Token': token } : {};
  const end = Date.now() + 180000;
  for (;;) {
    const r = await exchange(base, { path: '/v1/health/service/consul', headers, timeout: 3000 });
    // the agent itself completes the meta of its node a moment after the leader has registered it
    if (
      !r.error &&
      r.status === 200 &&
      /serfHealth/.test(r.body.toString()) &&
      /consul-network-segment/.test(r.body.toString())
    )
      break;
    if (Date.now() > end) {
      console.log(`note: ${base} has no complete consul service`);
      break;
    }
    await sleep(200);
  }
  if (side.isInNamespace) await namespace.createNamespace(base);
  const failed = [];
  for (const [line, body] of list) {
    const [method, p] = line.split(' ');
    const request = side.isInNamespace
      ? {
          headers: namespace.NAMESPACE_HEADER,
          body: namespace.namesInNamespace(JSON.stringify(namespace.bodyInNamespace(p, body))),
        }
      : { headers, body: JSON.stringify(body) };
    const r = await exchange(base, { method, path: p, ...request, timeout: 10000 });
    if (p === '/v1/query' && r.status === 200) side.ids[body.Name] = parseJson(r.body.toString()).ID;
    if (r.error || r.status !== 200)
      failed.push(`${line} ${JSON.stringify(body).slice(0, 120)}: ${r.error || `${r.status} ${r.body}`}`);
  }
  await sleep(500);
  return failed;
}

export async function main(argv) {
  const o = { profile: 'dns' };
  for (let i = 0; i < argv.length; i++) {
    const k = argv[i].replace(/^--/, '');
    if (['list', 'verbose', 'quiet', 'no-fixtures', 'no-expected', 'in-namespace'].includes(k)) o[k] = true;
    else o[k] = argv[++i];
  }
  const list = casesOf(o.profile);
  if (!list.length) throw new Error(`no dns cases for profile ${o.profile}`);
  if (o.list) {
    for (const c of list) console.log(`${o.profile}: ${c[0]}`);
    return 0;
  }
  const { encodeQuery, udp, tcp, describe, packet } = await import('./lib/dns.mjs');
  const stopUpstream =
    o.profile === 'dns-recursor' ? await startUpstream(Number(o.upstream || 21590), packet) : () => {};
  const sides = [{ label: 'A', dns: o.a, http: o['a-http'], ids: {}, isInNamespace: o['in-namespace'] }];
  if (o.b) sides.push({ label: 'B', dns: o.b, http: o['b-http'], ids: {} });
  if (!o['no-fixtures']) {
    const res = await Promise.all(sides.map((s) => prepare(s, fixtures[o.profile], tokens[o.profile])));
    res.forEach((failed, i) => {
      for (const m of failed.slice(0, 5)) console.log(`fixture refused by ${sides[i].label}: ${m}`);
      if (failed.length > 5) console.log(`... and ${failed.length - 5} more fixtures refused by ${sides[i].label}`);
    });
  }
  const file = o.golden || path.join(here, 'golden', `${o.profile}.json`);
  const expected = !o['no-expected'] && fs.existsSync(file) ? JSON.parse(fs.readFileSync(file, 'utf8')) : null;
  const only = o.only ? new RegExp(o.only) : null;

  const ask = async (side, [, name, type, opts = {}]) => {
    const [host, port] = side.dns.split(':');
    const id = /^ID\((.+?)\)/.exec(name);
    const uuid = id ? side.ids[id[1]] || 'no-such-id' : '';
    const asked = name.replace(/^ID\(.+?\)/, uuid);
    const msg = encodeQuery({ name: side.isInNamespace ? namespace.namesInNamespace(asked) : asked, type, ...opts });
    // an agent that answered nothing ten times running is no longer waited for as long
    const timeout = opts.noreply || side.silent >= 10 ? 700 : 20000;
    const reply = opts.tcp
      ? await tcp(host, Number(port), msg, timeout, opts.twice ? 2 : 1)
      : await udp(host, Number(port), msg, timeout);
    side.silent = reply || opts.noreply ? 0 : (side.silent || 0) + 1;
    const described = describe(msg, reply, opts);
    const d = side.isInNamespace ? JSON.parse(namespace.namesInDefault(JSON.stringify(described))) : described;
    return uuid ? JSON.parse(JSON.stringify(d).replaceAll(uuid, 'ID')) : d;
  };

  const record = {};
  const rows = [];
  const all = [];
  let pass = 0;
  let fail = 0;
  try {
    for (const c of list) {
      if (only && !only.test(c[0])) continue;
      const got = await Promise.all(sides.map((s) => ask(s, c)));
      record[c[0]] = got[0];
      const diffs = [];
      if (expected) {
        if (!expected[c[0]]) diffs.push({ kind: 'expected', at: '', a: '(no expectation)', b: '' });
        else {
          got.forEach((g, i) => {
            for (const d of compareValues(expected[c[0]], g))
              diffs.push({
                kind: `${sides[i].label} not as expected`,
                at: d.at,
                a: `expected ${d.a}`,
                b: `got      ${d.b}`,
              });
          });
        }
      }
      if (got[1])
        for (const d of compareValues(got[0], got[1]))
          diffs.push({ kind: 'A and B differ', at: d.at, a: `A: ${d.a}`, b: `B: ${d.b}` });
      const name = `${o.profile}: ${c[0]}`;
      if (diffs.length) fail++;
      else pass++;
      rows.push(`${name}\t${diffs.length ? 'fail' : 'pass'}\t${got[0].rcode || got[0].reply}`);
      if (diffs.length) {
        all.push({ name, question: `${c[1]} ${c[2]}`, diffs });
        if (!o.quiet) {
          console.log(`MISMATCH ${name}   [${c[1]} ${c[2]}]`);
          for (const d of diffs) console.log(`    ${d.kind} ${d.at}\n      ${d.a}\n      ${d.b}`);
        }
      } else if (o.verbose) console.log(`ok ${name} (${got[0].rcode || got[0].reply})`);
    }
  } finally {
    stopUpstream();
  }
  console.log(`\n${o.profile}: ${pass + fail} cases, ${pass} same, ${fail} differing`);
  const good = new Set(rows.filter((r) => r.split('\t')[1] === 'pass').map((r) => r.split('\t')[0]));
  const parts = groups.filter((g) => g.profile === o.profile).map((g) => [g.name, g.list.filter(([t]) => record[t])]);
  console.log(
    `same, by group: ${parts
      .filter(([, l]) => l.length)
      .map(([n, l]) => `${n} ${l.filter(([t]) => good.has(`${o.profile}: ${t}`)).length}/${l.length}`)
      .join('  ')}`,
  );
  if (o.record) fs.writeFileSync(o.record, `${JSON.stringify(record, null, 1)}\n`);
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
