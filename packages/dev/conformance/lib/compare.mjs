// Recursive comparison of two normalised values. Each difference is {kind, at, a, b}.
const typeOf = (v) => (v === null ? 'null' : Array.isArray(v) ? 'array' : typeof v);

export function compareValues(a, b, at = '$', out = []) {
  const ta = typeOf(a);
  const tb = typeOf(b);
  if (ta !== tb) {
    out.push({ kind: 'type', at, a: brief(a), b: brief(b) });
    return out;
  }
  if (ta === 'array') {
    if (a.length !== b.length) {
      out.push({ kind: 'length', at, a: `${a.length}: ${brief(a)}`, b: `${b.length}: ${brief(b)}` });
      return out;
    }
    const sa = a.map((x) => JSON.stringify(x));
    const sb = b.map((x) => JSON.stringify(x));
    if (sa.join() !== sb.join() && [...sa].sort().join() === [...sb].sort().join()) {
      out.push({ kind: 'order', at, a: brief(a), b: brief(b) });
      return out;
    }
    a.forEach((x, i) => compareValues(x, b[i], `${at}[${i}]`, out));
    return out;
  }
  if (ta === 'object') {
    for (const k of Object.keys(a))
      if (!(k in b)) out.push({ kind: 'key', at: `${at}.${k}`, a: brief(a[k]), b: '(absent)' });
    for (const k of Object.keys(b))
      if (!(k in a)) out.push({ kind: 'key', at: `${at}.${k}`, a: '(absent)', b: brief(b[k]) });
    for (const k of Object.keys(a)) if (k in b) compareValues(a[k], b[k], `${at}.${k}`, out);
    return out;
  }
  if (a !== b) out.push({ kind: 'value', at, a: brief(a), b: brief(b) });
  return out;
}

export function brief(v) {
  const s = typeof v === 'string' ? v : JSON.stringify(v);
  return s && s.length > 240 ? `${s.slice(0, 240)}… (${s.length})` : s;
}

export function compareResponses(a, b) {
  const out = [];
  if (a.error || b.error) {
    // also when both fail: a request nobody answered shows nothing
    out.push({
      kind: 'transport',
      at: 'request',
      a: a.error || `status ${a.status}`,
      b: b.error || `status ${b.status}`,
    });
    return out;
  }
  if (a.status !== b.status)
    out.push({
      kind: 'status',
      at: 'status',
      a: `${a.status} ${brief(a.text ?? a.json ?? '')}`,
      b: `${b.status} ${brief(b.text ?? b.json ?? '')}`,
    });
  for (const d of compareValues(a.headers, b.headers, 'header')) out.push({ ...d, kind: 'header' });
  if (a.status === b.status) {
    for (const f of ['bodyEmpty', 'layout', 'timing', 'index']) {
      if (a[f] !== b[f]) out.push({ kind: f, at: f, a: brief(a[f] ?? '(none)'), b: brief(b[f] ?? '(none)') });
    }
    if ('text' in a && 'text' in b) {
      if (a.text !== b.text) out.push({ kind: 'text', at: 'body', a: brief(a.text), b: brief(b.text) });
    } else if ('text' in a !== 'text' in b || 'json' in a !== 'json' in b) {
      out.push({
        kind: 'type',
        at: 'body',
        a: brief(a.text ?? a.json ?? '(none)'),
        b: brief(b.text ?? b.json ?? '(none)'),
      });
    } else if ('json' in a) out.push(...compareValues(a.json, b.json));
    if ('extract' in a || 'extract' in b) out.push(...compareValues(a.extract ?? null, b.extract ?? null, 'extract'));
  }
  return out;
}
