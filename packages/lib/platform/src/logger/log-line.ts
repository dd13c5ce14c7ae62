import type { LogRecord } from './logger';

/** Consul's text format: `2026-01-02T03:04:05.678Z [INFO]  agent.raft: became leader: term=2 index=7`. */
export function textLine({ wallMs, level, module, message, fields }: LogRecord): string {
  const tag = `[${level.toUpperCase()}]`.padEnd(7);
  const data = plainFields(fields).map(([key, value]) => ` ${key}=${quoted(value)}`);
  const colon = data.length > 0 ? ':' : '';
  return `${new Date(wallMs).toISOString()} ${tag} ${module ? `${module}: ` : ''}${oneLine(message)}${colon}${data.join('')}\n`;
}

/** Some messages carry names of members: no name makes a line of its own, or colours the terminal. */
const oneLine = (message: string): string =>
  // oxlint-disable-next-line no-control-regex
  message.replace(
    /[\u0000-\u001f\u007f-\u009f\u2028\u2029]/g,
    (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

/** Consul's JSON format, with `@level`, `@message`, `@module` and `@timestamp` before the fields. */
export function jsonLine({ wallMs, level, module, message, fields }: LogRecord): string {
  const named = module === '' ? {} : { '@module': module };
  const head = { '@level': level, '@message': message, ...named, '@timestamp': new Date(wallMs).toISOString() };
  return `${JSON.stringify({ ...head, ...Object.fromEntries(plainFields(fields)) })}\n`;
}

/** What JSON can hold; absent fields are left out. */
const plainFields = (fields: LogRecord['fields']): [string, unknown][] =>
  Object.entries(fields).flatMap(([key, value]) => (value === undefined ? [] : [[key, plain(value)]]));

const plain = (value: unknown): unknown =>
  value instanceof Error ? value.message : typeof value === 'bigint' ? value.toString() : value;

function quoted(value: unknown): string {
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return text !== undefined && /^[^\s"=]+$/.test(text) ? text : JSON.stringify(text);
}
