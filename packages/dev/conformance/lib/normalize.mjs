// Turns one HTTP response into a comparable value: run-dependent parts (ids, times, raft
// indexes, listening ports, certificates) become tokens, everything else stays as it is.
import { parseJson, jsonLayout } from './json.mjs';

const UUID = /[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}/g;
const TIME = /\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?( ?(Z|[+-]\d\d:?\d\d)( [A-Z]+)?)?/g;
const PEM = /-----BEGIN ([A-Z ]+)-----[\s\S]*?-----END \1-----\n?/g;
const HEXID = /\b([0-9a-f]{2}:){7,}[0-9a-f]{2}\b/g;

// Keys whose number is run-dependent: only "zero or not" is kept.
const COUNTERS = new Set([
  'Index',
  'LTime',
  'AppliedIndex',
  'LastIndex',
  'LastTerm',
  'Term',
  'SerialNumber',
  'RaftIndex',
]);
const FLOATS = new Set(['Error', 'Adjustment', 'Height', 'RTT']);
const HASHES = new Set(['ContentHash', 'Hash', 'CustomizationHash']);
// Version and build of the agent: whatever it calls itself.
const VERSIONS = new Set(['consul-version', 'Version', 'build', 'Build', 'SemVer', 'HumanVersion', 'FIPS']);

export function pathMatches(pattern, path) {
  const re = pattern
    .split('**')
    .map((p) =>
      p
        .split('*')
        .map((q) => q.replace(/[.+?^${}()|[\]\\]/g, '\\$&'))
        .join('[^.]*'),
    )
    .join('.*');
  return new RegExp(`^${re}$`).test(path);
}
const anyMatch = (patterns, path) => (patterns || []).some((p) => pathMatches(p, path));

export class Side {
  constructor(label, base) {
    this.label = label;
    this.base = base;
    this.vars = { HTTP: new URL(base).host };
    this.ports = new Map();
    this.ports.set(Number(new URL(base).port), 'http');
  }

  setPort(n, token) {
    if (n > 0) this.ports.set(Number(n), token);
  }

  text(s) {
    let out = s;
    for (const [k, v] of Object.entries(this.vars)) {
      if (typeof v === 'string' && v.length >= 8 && /^[a-z]/.test(k)) out = out.split(v).join(`<${k}>`);
    }
    out = out.replace(PEM, (_, kind) => `<pem ${kind}>`);
    out = out.replace(UUID, (u) =>
      u === '00000000-0000-0000-0000-000000000002' || u === '00000000-0000-0000-0000-000000000001' ? u : '<uuid>',
    );
    out = out.replace(TIME, (t) => (t.startsWith('0001-01-01') ? '<time0>' : '<time>'));
    out = out.replace(/\b240\.\d+\.\d+\.\d+\b/g, '<virtual ip>');
    out = out.replace(/\bcurrent modify index \d+/g, 'current modify index <n>');
    out = out.replace(/\b(synthetic-policy-)?[0-9a-f]{32,}\b/g, (m, p) => `${p || ''}<hex>`);
    out = out.replace(/(-)\d{15,20}\b/g, '$1<n>');
    out = out.replace(HEXID, (h) => `<hex${h.length > 30 ? '20' : '8'}>`);
    out = out.replace(/:(\d{4,5})(?!\d)/g, (m, p) =>
      this.ports.has(Number(p)) ? `:<port ${this.ports.get(Number(p))}>` : m,
    );
    return out;
  }

  value(v, key, path, opts) {
    if (anyMatch(opts.ignore, path)) return v === null ? null : `<any ${Array.isArray(v) ? 'array' : typeof v}>`;
    // the hash of a configuration entry is a number of 64 bits
    if (HASHES.has(key) && v !== null && (typeof v === 'number' || typeof v.$big === 'string'))
      return v === 0 ? 0 : '<hash>';
    if (v === null || typeof v === 'boolean') return v;
    if (typeof v === 'number') {
      if (COUNTERS.has(key)) return v === 0 ? 0 : '<n>';
      if (key === 'CreateIndex' || key === 'ModifyIndex') return v === 0 ? 0 : '<idx>';
      if (FLOATS.has(key) || /\.Vec\[\]$/.test(path)) return '<float>';
      if ((/port/i.test(key || '') || /Ports\.\w+$/.test(path)) && this.ports.has(v))
        return `<port ${this.ports.get(v)}>`;
      return v;
    }
    if (typeof v === 'string') {
      if (HASHES.has(key)) return v === '' ? '' : '<hash>';
      if (key === 'SerialNumber') return v === '' ? '' : '<serial>';
      if (VERSIONS.has(key) && /^\d+\.\d+\.\d+/.test(v)) return '<version>';
      if (/^\d{4,5}$/.test(v) && this.ports.has(Number(v))) return `<port ${this.ports.get(Number(v))}>`;
      return this.text(v);
    }
    if (Array.isArray(v)) {
      const out = v.map((x) => this.value(x, key, `${path}[]`, opts));
      if (anyMatch(opts.unordered, path)) out.sort((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1));
      return out;
    }
    const out = {};
    for (const k of Object.keys(v).sort()) {
      const p = `${path}.${k}`;
      if (anyMatch(opts.drop, p)) continue;
      let nk = this.text(k);
      while (nk in out) nk += '+';
      out[nk] = this.value(v[k], k, p, opts);
    }
    // whether the agent's own node was touched again after its first registration is a race at the start
    const ownNode = v.Node !== undefined && v.Node === this.vars.NODE && 'TaggedAddresses' in v && 'Meta' in v;
    if (
      !ownNode &&
      typeof v.CreateIndex === 'number' &&
      typeof v.ModifyIndex === 'number' &&
      v.CreateIndex > 0 &&
      v.ModifyIndex > 0 &&
      !anyMatch(opts.ignore, `${path}.ModifyIndex`)
    ) {
      out.ModifyIndex =
        v.ModifyIndex === v.CreateIndex
          ? '<idx = CreateIndex>'
          : v.ModifyIndex > v.CreateIndex
            ? '<idx > CreateIndex>'
            : '<idx < CreateIndex>';
    }
    return out;
  }
}

export function shapeOf(v) {
  if (v === null) return 'null';
  if (Array.isArray(v)) {
    const kinds = [...new Set(v.map((x) => JSON.stringify(shapeOf(x))))].sort().map((s) => JSON.parse(s));
    return kinds;
  }
  if (typeof v === 'object')
    return Object.fromEntries(
      Object.keys(v)
        .sort()
        .map((k) => [k, shapeOf(v[k])]),
    );
  return typeof v;
}

// Tribune adds `x-tribune-error` to Consul's errors.
const SKIP_HEADERS = new Set([
  'date',
  'content-length',
  'connection',
  'keep-alive',
  'transfer-encoding',
  'x-tribune-error',
]);

export function normalizeResponse(side, resp, opts) {
  if (resp.error) return { error: resp.error };
  const out = { status: resp.status, headers: {} };
  for (const [k, v] of Object.entries(resp.headers)) {
    if (SKIP_HEADERS.has(k) || (opts.skipHeaders || []).includes(k)) continue;
    let val = String(v);
    if (k === 'x-consul-index') val = /^[1-9]\d*$/.test(val) ? '<index>' : val;
    else if (k === 'x-consul-lastcontact' || k === 'age') val = /^\d+$/.test(val) ? '<n>' : val;
    else if (k === 'x-consul-contenthash') val = val ? '<hash>' : '';
    else if (k === 'set-cookie') val = '<cookie>';
    else val = side.text(val);
    out.headers[k] = val;
  }
  const text = resp.body.toString('utf8');
  const mode = opts.body || 'auto';
  if (resp.bad) out.body = resp.bad;
  else if (mode === 'none') out.bodyEmpty = text.length === 0;
  else if (mode === 'binary') out.bodyEmpty = text.length === 0;
  else {
    let json;
    const isJson = /json/.test(resp.headers['content-type'] || '');
    if (isJson || mode === 'json' || mode === 'shape') {
      try {
        json = parseJson(text);
      } catch {
        json = undefined;
      }
    }
    // of a list that other scenarios fill too, only some elements
    if (opts.where && Array.isArray(json)) json = json.filter(opts.where);
    if (json === undefined) out.text = side.text(text);
    else {
      out.layout = jsonLayout(text);
      const norm = side.value(json, '', '$', opts);
      out.json = mode === 'shape' ? shapeOf(norm) : norm;
    }
  }
  return out;
}
