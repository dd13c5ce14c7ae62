export interface PemBlock {
  /** `CERTIFICATE`, `PRIVATE KEY`, … */
  readonly label: string;
  readonly content: Buffer;
}

const BLOCK = /-----BEGIN ([^\n-]*)-----[\t ]*\r?\n([A-Za-z0-9+/=\s]*)-----END \1-----/g;

/** The blocks of a PEM text. What stands between them is ignored. */
export const pemBlocks = (text: string): readonly PemBlock[] =>
  [...text.matchAll(BLOCK)].map(([, label, content]) => ({ label: label!, content: Buffer.from(content!, 'base64') }));
