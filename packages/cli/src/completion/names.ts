import { HttpClient } from '@tribune/agent-client/http-client';
import { readSettings } from '@tribune/agent-client/settings';
import { CONFIG_ENTRY_KINDS } from '@tribune/model';
import { timeoutSignal } from '@tribune/platform/clock';
import { flagsOf, type Manual } from '../commands/command';
import type { FlagTable } from '../flags/flag';
import { parseFlags } from '../flags/parse-flags';
import type { Terminal } from '../terminal/terminal';

type Noun = 'key' | 'service' | 'kind' | 'entry';

/** The shell waits for the answer. */
const TIMEOUT_MS = 2_000;
const NAMES_MAX = 1_000;
/** Shells insert a completion without quotes, and names come from strangers. */
const SAFE = /^[\p{L}\p{N}_./][\p{L}\p{N}_./+,%-]*$/u;

/** The words of a command line after the command's name. */
export interface Typed {
  readonly before: readonly string[];
  readonly last: string;
}

/** Completes a key, a service, or the kind or name of a configuration entry. It offers nothing if the agent does not answer. */
export async function completeName(manual: Manual, typed: Typed, env: Terminal['env']): Promise<readonly string[]> {
  try {
    const table = flagsOf(manual) as FlagTable;
    const { flag, before, start } = positionOf(table, typed);
    const { values, args } = parseFlags(table, before);
    const noun = flag === undefined ? argumentNoun(manual.usage, args.length) : flagNoun(manual.usage, flag);
    if (noun === undefined) return [];
    const connect = (): HttpClient => new HttpClient(readSettings(values, env, false, () => undefined));
    const names = noun === 'kind' ? CONFIG_ENTRY_KINDS : await namesOf(connect(), noun, start, values['kind']);
    return names
      .filter((name) => name.startsWith(start) && SAFE.test(name))
      .sort()
      .slice(0, NAMES_MAX);
  } catch {
    return [];
  }
}

/** Finds the flag whose value is being typed, if any. Shells replace only the part after `=`. */
function positionOf(table: FlagTable, { before, last }: Typed) {
  const inline = /^--?([^=]+)=(.*)$/.exec(last);
  if (inline) return { flag: inline[1], before, start: inline[2]! };
  const flag = /^--?([^=]+)$/.exec(before.at(-1) ?? '')?.[1];
  const takesValue = flag !== undefined && Object.hasOwn(table, flag) && !table[flag]!.isSwitch;
  return takesValue ? { flag, before: before.slice(0, -1), start: last } : { flag: undefined, before, start: last };
}

/** The usage line names the arguments. */
function argumentNoun(usage: string, position: number): Noun | undefined {
  const name = usage.match(/\b[A-Z][A-Z_|]+\b/g)?.[position] ?? '';
  if (usage.startsWith('kv ')) return position === 0 && /\b(KEY|PREFIX)/.test(usage) ? 'key' : undefined;
  const isService = /^(SERVICE|SRC|DST)/.test(name) || (position === 0 && usage.startsWith('health history'));
  return isService ? 'service' : undefined;
}

function flagNoun(usage: string, flag: string): Noun | undefined {
  if (usage.startsWith('config ')) return flag === 'kind' ? 'kind' : flag === 'name' ? 'entry' : undefined;
  // `maint -service` takes the ID of an instance.
  return flag === 'service' && !usage.startsWith('maint') ? 'service' : undefined;
}

async function namesOf(client: HttpClient, noun: Noun, start: string, kind: unknown): Promise<readonly string[]> {
  const sent = { signal: timeoutSignal(TIMEOUT_MS) };
  if (noun === 'service') return Object.keys(await client.ask('GET /v1/catalog/services', {}, sent));
  if (noun === 'entry')
    return (await client.ask('GET /v1/config/{kind}', { kind: String(kind) }, sent)).map(({ Name }) => Name);
  const keysIn = async (key: string) =>
    (await client.ask('GET /v1/kv/{key}', { key, keys: true, separator: '/' }, sent)) as readonly string[];
  // A policy allows listing a directory, so the request is for that, not for the partial name.
  const directory = start.slice(0, start.lastIndexOf('/') + 1);
  const keys = (await keysIn(directory)).filter((key) => key.startsWith(start));
  const [only = ''] = keys;
  // After a single match, shells add a space. A directory is therefore offered with its contents.
  return keys.length === 1 && only.endsWith('/') ? [...new Set([only, ...(await keysIn(only))])] : keys;
}
