import type { Message } from '../message';

/** How configuration entries describe texts. One member at most has a value. */
export interface TextCondition {
  readonly Exact?: string;
  readonly Prefix?: string;
  readonly Suffix?: string;
  readonly Contains?: string;
  readonly Regex?: string;
  readonly IgnoreCase?: boolean;
}

/** Undefined when any text matches. */
export function stringMatch({ Regex, IgnoreCase, ...condition }: TextCondition): Message | undefined {
  if (Regex) return { safeRegex: { regex: Regex } };
  for (const kind of ['Exact', 'Prefix', 'Suffix', 'Contains'] as const)
    if (condition[kind]) return { [kind.toLowerCase()]: condition[kind], ignoreCase: IgnoreCase || undefined };
  return undefined;
}

export interface HeaderCondition extends TextCondition {
  readonly Name: string;
  readonly Invert: boolean;
}

export function headerMatch(header: HeaderCondition): Message {
  const match = stringMatch(header);
  return {
    name: header.Name,
    ...(match ? { stringMatch: match } : { presentMatch: true }),
    invertMatch: header.Invert || undefined,
  };
}

export const methodMatch = (methods: readonly string[]): Message => ({
  name: ':method',
  stringMatch: { safeRegex: { regex: methods.join('|') } },
});

/** A regular expression that matches this text only. */
export const literally = (text: string): string => text.replace(/[\\.+*?()|[\]{}^$]/g, '\\$&');
