import { EventEmitter, once } from 'node:events';
import { isDeepStrictEqual } from 'node:util';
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

/** Typed configuration that follows its keys. While these are invalid, it stays as it was. */
export class Config<T> {
  private readonly events = new EventEmitter().setMaxListeners(0);
  private tree: unknown;
  private value!: T;

  private constructor(
    private readonly options: ConfigOptions<T>,
    private readonly lists: (readonly Entry[])[],
  ) {}

  /** Rejects if the keys are not valid now, or if the token may not read all of a prefix. */
  static async load<T>(
    kv: KeyValues,
    options: ConfigOptions<T>,
    onWarning: (error: Error) => void,
  ): Promise<Config<T>> {
    const { prefixes, signal } = options;
    const lists = await Promise.all(prefixes.map((prefix) => kv.list(prefix, { signal, whole: true })));
    const config = new Config(options, lists);
    await config.refresh();
    for (const [i, prefix] of prefixes.entries())
      config.follow(i, kv.watch(prefix, { signal, whole: true }), onWarning).catch(onWarning);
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
