/** Lower case of the same length, so that places in it are those in the text. */
function folded(text: string): string {
  const lower = text.toLowerCase();
  // The only letter that gets longer.
  return lower.length === text.length ? lower : text.replaceAll('\u0130', 'i').toLowerCase();
}

/** The text that is looked for, in any letter case. */
export class Needle {
  private readonly wanted: string;
  /** Undefined unless it can be an address with its port. */
  readonly port: number | undefined;

  constructor(text: string) {
    this.wanted = folded(text);
    const [, port] = /[\w\]]:(\d+)$/.exec(text) ?? [];
    this.port = port === undefined ? undefined : Number(port);
  }

  get length(): number {
    return this.wanted.length;
  }

  /** Whether it is the whole text. */
  equals(text: string): boolean {
    return text.length === this.wanted.length && folded(text) === this.wanted;
  }

  /** Where it begins in the text; -1 if it is not there. */
  placeIn(text: string): number {
    return folded(text).indexOf(this.wanted);
  }
}
