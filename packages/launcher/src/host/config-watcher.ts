import { statSync, watch, type FSWatcher } from 'node:fs';
import { dirname } from 'node:path';
import { messageOf, type Clock, type Logger, type Startable } from '@tribune/platform';

/** Changes within this time are handled together, as in Consul. Milliseconds. */
const COALESCE_MS = 1_000;

export interface ConfigWatcherOptions {
  /** Files and folders. */
  readonly paths: readonly string[];
  /** What the files contain now, as one text. */
  readonly content: () => string;
  readonly changed: () => void;
}

/** Calls `changed` when configuration files have other content than before (`auto_reload_config`). */
export class ConfigWatcher implements Startable {
  private readonly watchers: FSWatcher[] = [];
  private known = '';
  private timer: { cancel(): void } | undefined;

  constructor(
    private readonly options: ConfigWatcherOptions,
    private readonly ports: { readonly clock: Clock; readonly logger: Logger },
  ) {}

  async start(): Promise<void> {
    this.known = this.options.content();
    // The folder of a file, because a file that is replaced by another would be lost.
    const folders = new Set(this.options.paths.map((path) => (statSync(path).isDirectory() ? path : dirname(path))));
    for (const folder of folders) {
      const watcher = watch(folder, { persistent: false }, () => this.later());
      watcher.on('error', (error) =>
        this.ports.logger.error('configuration files are no longer watched', { folder, reason: messageOf(error) }),
      );
      this.watchers.push(watcher);
    }
  }

  async stop(): Promise<void> {
    this.timer?.cancel();
    for (const watcher of this.watchers.splice(0)) watcher.close();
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
