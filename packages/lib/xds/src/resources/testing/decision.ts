import type { Message } from '../message';

/** A request as the filters for authorization see it: its path is normalized, and the tokens are verified. */
export interface Call {
  /** Of the certificate of the connection. */
  readonly identity: string;
  /** @default / */
  readonly path?: string;
  /** @default GET */
  readonly method?: string;
  /** Several values of one name are joined by commas. */
  readonly headers?: Readonly<Record<string, string>>;
  /** What its valid tokens say, by the name of their provider. */
  readonly tokens?: Readonly<Record<string, object>>;
}

type Match = Readonly<Record<string, never>>;

/** Whether a listener lets a request pass, by its rules alone. This is how Envoy reads them. */
export function letsPass(listener: Message, call: Call): boolean {
  const rules = rulesIn(listener) as { action?: string; policies?: Readonly<Record<string, Message>> } | undefined;
  if (!rules) throw new Error('the listener has no rules');
  const matches = Object.values(rules.policies ?? {}).some(
    ({ principals, permissions }) => any(principals, call) && any(permissions, call),
  );
  return matches === (rules.action !== 'DENY');
}

/** Of the first filter that has some. */
function rulesIn(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return undefined;
  if ('@type' in value && String(value['@type']).endsWith('.RBAC')) return (value as Message).rules;
  for (const inner of Object.values(value)) {
    const found = rulesIn(inner);
    if (found) return found;
  }
  return undefined;
}

const any = (all: unknown, call: Call): boolean => (all as readonly Match[]).some((one) => matchesOne(one, call));

/** A principal or a permission: both consist of the same conditions. */
function matchesOne(condition: Match, call: Call): boolean {
  const [[kind, value]] = Object.entries(condition) as [[string, never]];
  const all = (list: readonly Match[]): boolean => list.every((one) => matchesOne(one, call));
  switch (kind) {
    case 'any':
      return true;
    case 'andIds':
    case 'andRules':
      return all(value['ids'] ?? value['rules']);
    case 'orIds':
    case 'orRules':
      return any(value['ids'] ?? value['rules'], call);
    case 'notId':
    case 'notRule':
      return !matchesOne(value, call);
    case 'authenticated':
      return matchesText(value['principalName'], call.identity);
    case 'urlPath':
      return matchesText(value['path'], call.path ?? '/');
    case 'header':
      return matchesHeader(value, call);
    case 'sourcedMetadata':
      return matchesToken(value['metadataMatcher'], call);
    default:
      throw new Error(`unknown condition ${kind}`);
  }
}

interface HeaderMatch {
  readonly name: string;
  readonly stringMatch?: Match;
  readonly invertMatch?: boolean;
}

function matchesHeader(
  { name, stringMatch, invertMatch }: HeaderMatch,
  { method = 'GET', headers = {} }: Call,
): boolean {
  const value = name === ':method' ? method : headers[name];
  if (!stringMatch) return (value !== undefined) !== Boolean(invertMatch);
  // Also with `invertMatch`: a header that is missing has no value to compare.
  return value !== undefined && matchesText(stringMatch, value) !== Boolean(invertMatch);
}

interface TokenMatch {
  readonly path: readonly { readonly key: string }[];
  readonly value: { readonly stringMatch: Match };
}

function matchesToken({ path, value }: TokenMatch, { tokens = {} }: Call): boolean {
  const [first, ...others] = path.map(({ key }) => key);
  const payload: unknown = tokens[first!.replace('jwt_payload_', '')];
  const claim = others.reduce((at, key) => (at as Message | undefined)?.[key], payload);
  return typeof claim === 'string' && matchesText(value.stringMatch, claim);
}

function matchesText({ ignoreCase, ...condition }: Match, given: string): boolean {
  const [[kind, value]] = Object.entries(condition) as [[string, never]];
  if (kind === 'safeRegex') return new RegExp(`^(?:${value['regex']})$`).test(given);
  const [text, wanted] = ignoreCase ? [given.toLowerCase(), String(value).toLowerCase()] : [given, String(value)];
  if (kind === 'exact') return text === wanted;
  if (kind === 'prefix') return text.startsWith(wanted);
  return kind === 'suffix' ? text.endsWith(wanted) : text.includes(wanted);
}
