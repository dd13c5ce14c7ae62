import { realpathSync, statSync, watch, type FSWatcher } from 'node:fs';
import { dirname } from 'node:path';
import { messageOf, type Clock, type Logger, type Startable } from '@tribune/platform';

/** Changes within this time are handled together, as in Consul. Milliseconds. */
const COALESCE_MS = 1_000;

export interface ConfigWatcherOptions {
  /** The files and directories to watch now. A reload can name other certificates. */
  readonly paths: () => readonly string[];
  /** What the files contain now, as one text. */
  readonly content: () => string;
  readonly changed: () => void;
}

/** Calls `changed` when configuration files or certificates have other content than before (`auto_reload_config`). */
export class ConfigWatcher implements Startable {
  private readonly watchers: FSWatcher[] = [];
  private isRunning = false;
  private known = '';
  private timer: { cancel(): void } | undefined;

  constructor(
    private readonly options: ConfigWatcherOptions,
    private readonly ports: { readonly clock: Clock; readonly logger: Logger },
  ) {}

  async start(): Promise<void> {
    this.known = this.options.content();
    this.isRunning = true;
    this.watch();
  }

  async stop(): Promise<void> {
    this.isRunning = false;
    this.timer?.cancel();
    for (const watcher of this.watchers.splice(0)) watcher.close();
  }

  /** A reload may have named other files, and a link may lead to another directory now. */
  reloaded(): void {
    if (this.isRunning) this.watch();
  }

  private watch(): void {
    const before = this.watchers.splice(0);
    for (const folder of new Set(this.options.paths().flatMap(foldersOf))) {
      const failed = (error: unknown): void =>
        this.ports.logger.error('configuration files are no longer watched', { folder, reason: messageOf(error) });
      try {
        this.watchers.push(watch(folder, { persistent: false }, () => this.later()).on('error', failed));
      } catch (error) {
        failed(error);
      }
    }
    for (const watcher of before) watcher.close();
  }

  private later(): void {
    this.timer ??= this.ports.clock.setTimer(COALESCE_MS, () => this.compare());
  }

  private compare(): void {
    this.timer = undefined;
    const content = this.options.content();
    if (content === this.known) return;
    this.known = content;
    this.ports.logger.info('configuration files have changed');
    this.options.changed();
  }
}

/** The directory of a file is watched, because the watch of a file ends when another replaces it. A link's target counts, too. */
function foldersOf(path: string): readonly string[] {
  try {
    return statSync(path).isDirectory() ? [path] : [dirname(path), dirname(realpathSync(path))];
  } catch {
    return [dirname(path)];
  }
}
