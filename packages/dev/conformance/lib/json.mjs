// A small strict JSON reader. Differs from JSON.parse in two ways that matter here:
//  * integers too large for a double are kept exactly, as {"$big": "<digits>"};
//  * duplicate object keys are reported (under "$dup").
export function parseJson(text) {
  let i = 0;
  const fail = (m) => {
    throw new SyntaxError(`${m} at ${i}`);
  };
  const ws = () => {
    while (i < text.length && ' \t\r\n'.includes(text[i])) i++;
  };
  const str = () => {
    let j = i + 1;
    while (j < text.length) {
      if (text[j] === '\\') {
        j += 2;
        continue;
      }
      if (text[j] === '"') break;
      j++;
    }
    if (j >= text.length) fail('unterminated string');
    const s = JSON.parse(text.slice(i, j + 1));
    i = j + 1;
    return s;
  };
  const value = () => {
    ws();
    const c = text[i];
    if (c === '"') return str();
    if (c === '{') {
      const o = {};
      i++;
      ws();
      if (text[i] === '}') {
        i++;
        return o;
      }
      for (;;) {
        ws();
        if (text[i] !== '"') fail('expected key');
        const k = str();
        ws();
        if (text[i] !== ':') fail('expected colon');
        i++;
        const v = value();
        if (Object.prototype.hasOwnProperty.call(o, k)) o.$dup = k;
        Object.defineProperty(o, k, { value: v, enumerable: true, configurable: true, writable: true });
        ws();
        if (text[i] === ',') {
          i++;
          continue;
        }
        if (text[i] === '}') {
          i++;
          return o;
        }
        fail('expected , or }');
      }
    }
    if (c === '[') {
      const a = [];
      i++;
      ws();
      if (text[i] === ']') {
        i++;
        return a;
      }
      for (;;) {
        a.push(value());
        ws();
        if (text[i] === ',') {
          i++;
          continue;
        }
        if (text[i] === ']') {
          i++;
          return a;
        }
        fail('expected , or ]');
      }
    }
    if (text.startsWith('true', i)) {
      i += 4;
      return true;
    }
    if (text.startsWith('false', i)) {
      i += 5;
      return false;
    }
    if (text.startsWith('null', i)) {
      i += 4;
      return null;
    }
    const m = /^-?\d+(\.\d+)?([eE][+-]?\d+)?/.exec(text.slice(i, i + 64));
    if (!m) fail('unexpected token');
    i += m[0].length;
    const n = Number(m[0]);
    if (!m[1] && !m[2] && !Number.isSafeInteger(n)) return { $big: m[0] };
    return n;
  };
  const v = value();
  ws();
  if (i !== text.length) fail('trailing data');
  return v;
}

// How a JSON document was laid out: Consul answers compactly, or (pretty / -dev) with
// four-space indentation and a trailing newline.
export function jsonLayout(text) {
  if (/^(\{\}|\[\]|null|true|false|-?\d+|"[^"\n]*")\n?$/.test(text))
    return text.endsWith('\n') ? 'scalar+nl' : 'scalar';
  if (/^[[{]\n {4}\S/.test(text)) return text.endsWith('\n') ? 'indent4+nl' : 'indent4';
  if (/\n/.test(text.replace(/\n$/, ''))) return 'other';
  return text.endsWith('\n') ? 'compact+nl' : 'compact';
}
