import type { WriteStream } from 'node:tty';

const ERASE = '\r\x1b[K';

/** One line at the bottom of a terminal that is redrawn in place. */
export class StatusLine {
  private text = '';

  constructor(private readonly stream: Pick<WriteStream, 'write' | 'columns'>) {}

  /** An empty text removes the line. */
  show(text: string): void {
    if (text === '' && this.text === '') return;
    // A line that wraps could not be erased.
    this.text = text.slice(0, (this.stream.columns || 80) - 1);
    this.stream.write(ERASE + this.text);
  }

  /** Writes other output above the line. */
  above(write: () => void): void {
    if (this.text !== '') this.stream.write(ERASE);
    write();
    if (this.text !== '') this.stream.write(this.text);
  }
}
