#!/usr/bin/env node
// Starts two agents per profile, runs the checkers on them, stops them.
//
//   node run-pair.mjs --bin-a consul --bin-b "node dist/cli.js"  [--profiles dev,acl,dns,...]
//                     [--port-a 21500] [--port-b 22500] [--out DIR] [--keep] [-- options for the checkers]
//
// Without --bin-b and with --golden [DIR], A is compared with recorded answers (in golden/, or in DIR; see --record DIR).
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { profiles, startAgent } from './lib/agents.mjs';
import { main as diffHttp } from './diff-http.mjs';
import { main as diffDns } from './diff-dns.mjs';

const here = path.dirname(fileURLToPath(import.meta.url));
const o = { profiles: Object.keys(profiles).join(','), 'port-a': '21500', 'port-b': '22500', 'bin-a': 'consul' };
const argv = process.argv.slice(2);
let rest = [];
for (let i = 0; i < argv.length; i++) {
  if (argv[i] === '--') {
    rest = argv.slice(i + 1);
    break;
  }
  const k = argv[i].replace(/^--/, '');
  if (k === 'keep') o.keep = true;
  else if (k === 'golden' && (i + 1 === argv.length || argv[i + 1].startsWith('--')))
    o.golden = path.join(here, 'golden');
  else o[k] = argv[++i];
}
if (o.out) fs.mkdirSync(o.out, { recursive: true });
if (o.record) fs.mkdirSync(o.record, { recursive: true });

async function assertFree(port) {
  await new Promise((resolve, reject) => {
    const s = net.createServer();
    s.once('error', () => reject(new Error(`port ${port} is taken`)));
    s.listen(port, '127.0.0.1', () => s.close(resolve));
  });
}

let bad = 0;
for (const profile of o.profiles.split(',')) {
  const upstreamPort = Number(o['port-a']) + 90;
  const agents = [];
  try {
    for (const p of [o['port-a'], ...(o['bin-b'] ? [o['port-b']] : [])])
      for (let i = 0; i < 7; i++) await assertFree(Number(p) + i);
    agents.push(
      startAgent({
        bin: o['bin-a'],
        profile,
        base: Number(o['port-a']),
        label: 'a',
        upstream: `127.0.0.1:${upstreamPort}`,
        keep: o.keep,
      }),
    );
    if (o['bin-b'])
      agents.push(
        startAgent({
          bin: o['bin-b'],
          profile,
          base: Number(o['port-b']),
          label: 'b',
          upstream: `127.0.0.1:${upstreamPort}`,
          keep: o.keep,
        }),
      );
    if (o.keep) console.log(agents.map((a) => a.dir).join(' '));
    const common = ['--profile', profile, ...rest];
    if (o.out)
      common.push('--results', path.join(o.out, `${profile}.txt`), '--json', path.join(o.out, `${profile}.json`));
    const file = `${profile}.json`;
    if (o.record) common.push('--record', path.join(o.record, file));
    // DNS is compared with the recorded answers in any case
    if (o.golden && !profile.startsWith('dns')) common.push('--golden', path.join(o.golden, file));
    let rc;
    if (profile.startsWith('dns')) {
      const args = ['--a', agents[0].dns, '--a-http', agents[0].http, '--upstream', String(upstreamPort)];
      if (agents[1]) args.push('--b', agents[1].dns, '--b-http', agents[1].http);
      rc = await diffDns([...args, ...common]);
    } else {
      const args = ['--a', agents[0].http, '--ports-a', agents[0].portList];
      if (agents[1]) args.push('--b', agents[1].http, '--ports-b', agents[1].portList);
      rc = await diffHttp([...args, ...common]);
    }
    if (rc) bad = 1;
  } catch (e) {
    console.error(`${profile}: ${e.stack}`);
    bad = 2;
  } finally {
    await Promise.all(agents.map((a) => a.stop()));
  }
}
process.exit(bad);
