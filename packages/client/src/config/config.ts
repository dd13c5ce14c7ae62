import { EventEmitter, once } from 'node:events';
import { isDeepStrictEqual } from 'node:util';
import { TribuneError } from '../errors';
import type { Entry } from '../kv/entry';
import type { KeyValues } from '../kv/key-values';
import { type StandardSchema, validated } from '../standard-schema';
import { treeOf } from './tree';

export interface ConfigOptions<T> {
  /** Of Zod, Valibot or another library with Standard Schema. Values arrive as text; only objects and lists are read as JSON. */
  readonly schema: StandardSchema<T>;
  /** Later ones win: `['config/common/', 'config/web/']`. */
  readonly prefixes: readonly string[];
  /** Ends the updates. */
  readonly signal?: AbortSignal;
}

/** No key has the empty name, so this one stands for the empty prefix. */
const ANY_KEY = '_';

/** Typed configuration that follows its keys. While these are invalid, it stays as it was. */
export class Config<T> {
  private readonly events = new EventEmitter().setMaxListeners(0);
  private tree: unknown;
  private value!: T;

  private constructor(
    private readonly kv: KeyValues,
    private readonly options: ConfigOptions<T>,
    private readonly lists: (readonly Entry[])[],
  ) {}

  /** Rejects if the keys are not valid now, or if the token may not read a prefix. */
  static async load<T>(
    kv: KeyValues,
    options: ConfigOptions<T>,
    onWarning: (error: Error) => void,
  ): Promise<Config<T>> {
    const { prefixes, signal } = options;
    const [lists] = await Promise.all([
      Promise.all(prefixes.map((prefix) => kv.list(prefix, { signal }))),
      Promise.all(prefixes.map((prefix) => requireAccess(kv, prefix, signal))),
    ]);
    const config = new Config(kv, options, lists);
    await config.refresh();
    for (const [i, prefix] of prefixes.entries())
      config.follow(i, kv.watch(prefix, { signal }), onWarning).catch(onWarning);
    return config;
  }

  get current(): T {
    return this.value;
  }

  /** Each new configuration, until the signal is aborted. Who is slow gets only the newest. */
  async *changes(): AsyncGenerator<T, void, undefined> {
    const { signal } = this.options;
    for (let seen = this.value; !signal?.aborted;) {
      if (seen !== this.value) yield (seen = this.value);
      else await once(this.events, 'change', { signal }).catch(() => undefined);
    }
  }

  private async follow(i: number, lists: AsyncIterable<Entry[]>, onWarning: (error: Error) => void): Promise<void> {
    for await (const entries of lists) {
      await this.update(i, entries).catch(onWarning);
    }
  }

  private async update(i: number, entries: readonly Entry[]): Promise<void> {
    const { prefixes, signal } = this.options;
    const present = new Set(entries.map(({ key }) => key));
    // Keys also vanish from a list when the token loses its permission.
    if (this.lists[i]!.some(({ key }) => !present.has(key))) await requireAccess(this.kv, prefixes[i]!, signal);
    this.lists[i] = entries;
    await this.refresh();
  }

  private async refresh(): Promise<void> {
    const { schema, prefixes } = this.options;
    const tree = treeOf(prefixes, this.lists);
    if (isDeepStrictEqual(tree, this.tree)) return;
    this.tree = tree;
    const value = await validated(schema, tree, `configuration in ${prefixes.join(', ')}`);
    // A newer one may have been faster.
    if (this.tree !== tree) return;
    this.value = value;
    this.events.emit('change');
  }
}

/** A list silently omits what the token may not read, whereas the read of a single key is refused. */
async function requireAccess(kv: KeyValues, prefix: string, signal: AbortSignal | undefined): Promise<void> {
  try {
    await kv.get(prefix === '' ? ANY_KEY : prefix, { signal });
  } catch (cause) {
    // The list reports any other failure itself.
    if (!(cause instanceof TribuneError && cause.code === 'FORBIDDEN')) return;
    const message = `The token may not read the configuration: it needs key_prefix "${prefix}" { policy = "read" }`;
    throw new TribuneError('FORBIDDEN', message, cause.status, { cause });
  }
}
