import { argumentsOf, EXEC } from './query';

const SECRET = /key|token|secret|password/i;
/** These name a tag or a label, and a reader of the log needs them. */
const NO_SECRETS: readonly string[] = ['tag_key', 'label_key'];

/** Returns a query as logs and the HTTP API may show it. The arguments of a command are hidden, too. */
export function withoutSecrets(query: string): string {
  if (query.startsWith(EXEC)) return query.trim().replace(/(?<=^exec=\s*\S+)\s.*/s, ' hidden');
  try {
    return Object.entries(argumentsOf(query))
      .map(([name, value]) => `${name}=${SECRET.test(name) && !NO_SECRETS.includes(name) ? 'hidden' : shown(value!)}`)
      .join(' ');
  } catch {
    return `${/provider=[\w-]*/.exec(query)?.[0] ?? ''} hidden`;
  }
}

const shown = (value: string): string => (/^[^\s"=]+$/.test(value) ? value : JSON.stringify(value));
