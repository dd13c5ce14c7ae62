// DNS over UDP and TCP, and a printable form of an answer. Needs the npm package dns-packet,
// found next to this folder or through NODE_PATH.
import dgram from 'node:dgram';
import net from 'node:net';
import { createRequire } from 'node:module';

const require = createRequire(import.meta.url);
export const packet = require('dns-packet');

let nextId = 1;
export function encodeQuery({
  name,
  type = 'A',
  rd = true,
  cls = 'IN',
  edns,
  raw,
  opcode,
  extraQuestion,
  noQuestion,
  response,
}) {
  if (raw) return Buffer.from(raw, 'hex');
  nextId = (nextId + 1) & 0xffff;
  const q = {
    type: response ? 'response' : 'query',
    id: nextId,
    flags: rd ? packet.RECURSION_DESIRED : 0,
    questions: noQuestion ? [] : [{ name, type, class: cls }],
  };
  if (extraQuestion) q.questions.push(extraQuestion);
  if (edns) {
    const options = [];
    if (edns.subnet) {
      const [ip, bits] = edns.subnet.split('/');
      options.push({
        code: 'CLIENT_SUBNET',
        family: ip.includes(':') ? 2 : 1,
        sourcePrefixLength: Number(bits),
        scopePrefixLength: 0,
        ip,
      });
    }
    q.additionals = [
      { type: 'OPT', name: '.', udpPayloadSize: edns.size || 4096, flags: edns.dnssec ? packet.DNSSEC_OK : 0, options },
    ];
  }
  const buf = packet.encode(q);
  if (opcode) buf[2] |= opcode << 3;
  return buf;
}

export function udp(host, port, msg, timeout = 4000) {
  return new Promise((resolve) => {
    const s = dgram.createSocket('udp4');
    const timer = setTimeout(() => {
      s.close();
      resolve(null);
    }, timeout);
    s.on('message', (m) => {
      clearTimeout(timer);
      s.close();
      resolve(m);
    });
    s.on('error', () => {
      clearTimeout(timer);
      s.close();
      resolve(null);
    });
    s.send(msg, port, host);
  });
}

// Sends `count` copies on one connection; resolves with the last answer.
export function tcp(host, port, msg, timeout = 4000, count = 1) {
  return new Promise((resolve) => {
    let buf = Buffer.alloc(0);
    let got = 0;
    const send = () => {
      const l = Buffer.alloc(2);
      l.writeUInt16BE(msg.length);
      s.write(Buffer.concat([l, msg]));
    };
    const s = net.connect(port, host, send);
    const done = (m) => {
      clearTimeout(timer);
      s.destroy();
      resolve(m);
    };
    const timer = setTimeout(() => done(null), timeout);
    s.on('data', (d) => {
      buf = Buffer.concat([buf, d]);
      while (buf.length >= 2 && buf.length >= 2 + buf.readUInt16BE(0)) {
        const m = buf.subarray(2, 2 + buf.readUInt16BE(0));
        buf = buf.subarray(2 + buf.readUInt16BE(0));
        got++;
        if (got === count) {
          done(m);
          return;
        }
        send();
      }
    });
    s.on('error', () => done(null));
    s.on('end', () => done(null));
  });
}

const RCODES = ['NOERROR', 'FORMERR', 'SERVFAIL', 'NXDOMAIN', 'NOTIMP', 'REFUSED'];

export function show(rr) {
  const head = `${rr.name === '' ? '.' : rr.name} ${rr.type} ${rr.class === 'IN' || rr.class === undefined ? '' : `${rr.class} `}${rr.ttl}`;
  switch (rr.type) {
    case 'SOA':
      return `${head} ${rr.data.mname} ${rr.data.rname} <serial> ${rr.data.refresh} ${rr.data.retry} ${rr.data.expire} ${rr.data.minimum}`;
    case 'SRV':
      return `${head} ${rr.data.priority} ${rr.data.weight} ${rr.data.port} ${rr.data.target}`;
    case 'TXT':
      return `${head} ${JSON.stringify([].concat(rr.data).map((b) => b.toString()))}`;
    case 'OPT':
      return `OPT size=${rr.udpPayloadSize} do=${rr.flag_do ? 1 : 0} ${rr.options.map((o) => (o.code === 8 ? `subnet=${o.ip}/${o.sourcePrefixLength}/${o.scopePrefixLength}` : `option${o.code}`)).join(' ')}`.trim();
    default:
      return `${head} ${Buffer.isBuffer(rr.data) ? rr.data.toString('hex') : typeof rr.data === 'object' ? JSON.stringify(rr.data) : rr.data}`;
  }
}

export function describe(query, reply, opts = {}) {
  if (!reply) return { reply: 'none' };
  let m;
  try {
    m = packet.decode(reply);
  } catch (e) {
    return { reply: `undecodable: ${e.message}` };
  }
  const flags = reply.readUInt16BE(2);
  const list = (rrs) => {
    let out = rrs
      .map(show)
      .map((l) =>
        l.replace(/consul-version=[^"]*/, 'consul-version=<version>').replace(/ 240\.\d+\.\d+\.\d+$/, ' <virtual ip>'),
      );
    // the order of a node's TXT records is random, and with it which of them fit the limit
    if (opts.someTxt) out = out.map((l) => l.replace(/ TXT (\d+) \[.*\]$/, ' TXT $1 [some]'));
    // when the agent picks some of many, only the form of the records is fixed
    if (opts.pick) out = out.map((l) => l.replace(/[0-9a-f]+(?=\.node\.|$)/g, '#'));
    if (!opts.ordered || rrs !== m.answers) out.sort();
    if (opts.count) return [...new Set(out)].map((l) => `${out.filter((x) => x === l).length} x ${l}`);
    return out;
  };
  let plain = 0;
  try {
    plain = packet.encodingLength({ ...m, additionals: m.additionals.filter((r) => r.type !== 'OPT') });
  } catch {
    plain = 0;
  }
  const ednsBytes = m.additionals.some((r) => r.type === 'OPT') ? 1 : 0;
  return {
    id: reply.readUInt16BE(0) === query.readUInt16BE(0) ? 'echoed' : 'wrong',
    rcode: RCODES[flags & 15] || String(flags & 15),
    opcode: (flags >> 11) & 15,
    flags: [
      [0x8000, 'qr'],
      [0x400, 'aa'],
      [0x200, 'tc'],
      [0x100, 'rd'],
      [0x80, 'ra'],
      [0x20, 'ad'],
      [0x10, 'cd'],
    ]
      .filter(([b]) => flags & b)
      .map(([, n]) => n)
      .join(' '),
    question: m.questions.map((q) => `${q.name} ${q.type} ${q.class}`).join(', '),
    answers: list(m.answers),
    authorities: list(m.authorities),
    additionals: list(m.additionals),
    compressed: m.answers.length > 0 && !ednsBytes ? (plain > reply.length ? 'yes' : 'no') : 'n/a',
    ...(opts.maxSize ? { fits: reply.length <= opts.maxSize } : {}),
  };
}
