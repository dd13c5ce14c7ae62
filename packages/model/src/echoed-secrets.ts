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

/** Returns a function that masks the credentials of a request where a response repeats them, as error pages and redirects do. */
export function secretMasker({ url, header, body }: Request): (text: string) => string {
  const values = Object.entries(header)
    .flatMap(([name, given]) => (isPublicHeader(name) ? [] : given))
    .slice(0, VALUES_MAX);
  // The last word of `Bearer abc` is a secret by itself.
  const words = values.map((value) => value.slice(value.lastIndexOf(' ') + 1));
  const all = new Set([...secretsOfUrl(url), ...values, ...words, body]);
  const secrets = [...all].filter(({ length }) => length >= LENGTH_MIN).sort((a, b) => b.length - a.length);
  return (text) => secrets.reduce((masked, secret) => masked.replaceAll(secret, MASK), text);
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
