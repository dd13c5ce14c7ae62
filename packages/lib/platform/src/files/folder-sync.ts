import { syncDirectory } from '../system/files';

/** Syncs a folder's entries to disk. One sync serves all callers that waited when it began. */
export class FolderSync {
  private running: Promise<void> | undefined;
  private next: Promise<void> | undefined;

  constructor(private readonly folder: string) {}

  /** Resolves when a sync that began after this call has ended. */
  after(): Promise<void> {
    if (!this.running) return this.begin();
    const begin = (): Promise<void> => {
      this.next = undefined;
      return this.begin();
    };
    this.next ??= this.running.then(begin, begin);
    return this.next;
  }

  private begin(): Promise<void> {
    this.running = syncDirectory(this.folder).finally(() => {
      this.running = undefined;
    });
    return this.running;
  }
}
