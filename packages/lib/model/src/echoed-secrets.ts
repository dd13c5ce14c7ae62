import { isPublicHeader, MASK, maskedUrl } from './masked-request';

/** A shorter value, such as `1` or `true`, also occurs by chance. */
const LENGTH_MIN = 6;
/** So many parameters and so many header values are searched for, because each costs a pass over the response. */
const VALUES_MAX = 32;

interface Request {
  readonly url: string;
  readonly header: Readonly<Record<string, readonly string[]>>;
  readonly body: string;
}

/** Where a text was cut, it can have a part of a secret. */
interface Cuts {
  readonly lacksStart?: boolean;
  readonly lacksEnd?: boolean;
}

type Masker = (text: string, cuts?: Cuts) => string;

/** Returns a function that masks the credentials of a request where a response repeats them, as error pages and redirects do. */
export function secretMasker({ url, header, body }: Request): Masker {
  const values = Object.entries(header)
    .flatMap(([name, given]) => (isPublicHeader(name) ? [] : given))
    .slice(0, VALUES_MAX);
  // The last word of `Bearer abc` is a secret by itself.
  const words = values.map((value) => value.slice(value.lastIndexOf(' ') + 1));
  const all = new Set([...secretsOfUrl(url), ...values, ...words, body]);
  const secrets = [...all].filter(({ length }) => length >= LENGTH_MIN);
  return secrets.length === 0 ? (text) => text : (text, cuts = {}) => masked(text, secrets, cuts);
}

function masked(whole: string, secrets: readonly string[], { lacksStart, lacksEnd }: Cuts): string {
  // A character that was cut would hide the start of a secret before it.
  const text = lacksEnd && whole.endsWith('\uFFFD') ? whole.slice(0, -1) : whole;
  let hidden: Uint8Array | undefined;
  const hide = (start: number, end: number): unknown => (hidden ??= new Uint8Array(text.length)).fill(1, start, end);
  for (const secret of secrets) {
    for (let at = text.indexOf(secret); at >= 0; at = text.indexOf(secret, at + secret.length))
      hide(at, at + secret.length);
    if (lacksStart) hide(0, overlapOf(secret, text));
    if (lacksEnd) hide(text.length - overlapOf(text, secret), text.length);
    if (lacksStart && secret.includes(text)) hide(0, text.length);
  }
  return hidden ? withoutHidden(text, hidden) : text;
}

/** Returns the length of the longest end of `first` with which `second` begins. */
function overlapOf(first: string, second: string): number {
  const end = first.slice(-second.length);
  let at = end.indexOf(second.charAt(0));
  while (at >= 0 && at < end.length && !second.startsWith(end.slice(at))) at = end.indexOf(second.charAt(0), at + 1);
  return at < 0 || second === '' ? 0 : end.length - at;
}

function withoutHidden(text: string, hidden: Uint8Array): string {
  let shown = '';
  for (let at = 0; at >= 0;) {
    const start = hidden.indexOf(1, at);
    if (start < 0) return shown + text.slice(at);
    shown += text.slice(at, start) + MASK;
    at = hidden.indexOf(0, start);
  }
  return shown;
}

function secretsOfUrl(text: string): readonly string[] {
  // The check of a leased instance can name only a path.
  const url = maskedUrl(text) === text ? undefined : URL.parse(text, 'http://instance');
  if (!url) return [];
  const { username, password, search } = url;
  const parameters = search.slice(1).split('&', VALUES_MAX);
  const sent = [password || username, ...parameters, ...parameters.map((one) => one.slice(one.indexOf('=') + 1))];
  const basic = username || password ? [Buffer.from(decoded(`${username}:${password}`)).toString('base64')] : [];
  return [...sent, ...sent.map(decoded), ...basic];
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
