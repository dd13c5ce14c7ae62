import http from 'node:http';
import net from 'node:net';
import zlib from 'node:zlib';

const agents = new Map();
function agentFor(base) {
  if (!agents.has(base)) agents.set(base, new http.Agent({ keepAlive: false, maxSockets: 64 }));
  return agents.get(base);
}

// One HTTP exchange. `path` goes on the wire as given. An endless answer is cut `stream` ms after its headers.
export function exchange(
  base,
  { method = 'GET', path, headers = {}, body, chunked = false, timeout = 30000, stream = 0, agent = agentFor(base) },
) {
  const u = new URL(base);
  return new Promise((resolve) => {
    const started = process.hrtime.bigint();
    const ms = () => Number(process.hrtime.bigint() - started) / 1e6;
    const h = { ...headers };
    if (body !== undefined && !chunked) h['Content-Length'] = String(Buffer.byteLength(body));
    else if (body === undefined && !chunked && ['PUT', 'POST', 'PATCH', 'DELETE'].includes(method))
      h['Content-Length'] = '0';
    let req;
    try {
      req = http.request({ host: u.hostname, port: u.port, method, path, headers: h, agent });
    } catch (e) {
      resolve({ error: `client: ${e.message}`, ms: ms() });
      return;
    }
    const timer = setTimeout(() => req.destroy(new Error('timeout')), timeout);
    req.on('error', (e) => {
      clearTimeout(timer);
      resolve({ error: e.code || e.message, ms: ms() });
    });
    req.on('response', (res) => {
      const parts = [];
      res.on('data', (d) => parts.push(d));
      if (stream && res.statusCode === 200) {
        setTimeout(() => {
          clearTimeout(timer);
          resolve({ status: res.statusCode, headers: res.headers, body: Buffer.concat(parts), ms: ms() });
          req.destroy();
        }, stream);
      }
      res.on('error', (e) => {
        clearTimeout(timer);
        resolve({ error: e.code || e.message, ms: ms() });
      });
      res.on('end', () => {
        clearTimeout(timer);
        let raw = Buffer.concat(parts);
        let bad;
        if (res.headers['content-encoding'] === 'gzip') {
          try {
            raw = zlib.gunzipSync(raw);
          } catch {
            bad = 'undecodable gzip';
          }
        }
        resolve({ status: res.statusCode, headers: res.headers, body: raw, ms: ms(), bad });
      });
    });
    if (body !== undefined) req.write(body);
    req.end();
  });
}

// Raw bytes in, raw bytes out (for requests an HTTP client library refuses to make).
export function rawExchange(base, text, timeout = 5000) {
  const u = new URL(base);
  return new Promise((resolve) => {
    const parts = [];
    const started = Date.now();
    const s = net.connect(Number(u.port), u.hostname, () => s.write(text.replaceAll('{HOST}', u.host)));
    const done = () => {
      s.destroy();
      const all = Buffer.concat(parts).toString('latin1');
      const cut = all.indexOf('\r\n\r\n');
      if (cut < 0) {
        resolve({ error: 'no response', ms: Date.now() - started });
        return;
      }
      const [line, ...hs] = all.slice(0, cut).split('\r\n');
      const headers = {};
      for (const l of hs) {
        const k = l.indexOf(':');
        headers[l.slice(0, k).toLowerCase()] = l.slice(k + 1).trim();
      }
      resolve({
        status: Number(line.split(' ')[1]),
        headers,
        body: Buffer.from(all.slice(cut + 4), 'latin1'),
        ms: Date.now() - started,
      });
    };
    s.setTimeout(timeout, done);
    s.on('data', (d) => parts.push(d));
    s.on('end', done);
    s.on('error', () => done());
  });
}
