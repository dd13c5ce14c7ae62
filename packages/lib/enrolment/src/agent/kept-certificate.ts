import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { fileErrorText, replacePrivateFile, type IssuedCertificate, type Logger } from '@tribune/platform';
import { expiryMs } from './certificate-requests';

const FILE = 'auto-encrypt.json';

interface Kept {
  readonly names: object;
  readonly issued: IssuedCertificate;
}

/** The last certificate from `auto_encrypt`, with which the agent starts even if no server responds. */
export class KeptCertificate {
  private readonly path: string;

  /** `names` is what the agent asks to have in its certificate. */
  constructor(
    dataPath: string,
    private readonly names: object,
    private readonly logger: Logger,
  ) {
    this.path = join(dataPath, FILE);
  }

  /** Returns undefined if there is none for these names. */
  read(): IssuedCertificate | undefined {
    try {
      const { names, issued } = JSON.parse(readFileSync(this.path, 'utf8')) as Kept;
      return expiryMs(issued) > 0 && isDeepStrictEqual(names, this.names) ? issued : undefined;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT')
        this.logger.warn('the stored certificate is ignored', { reason: fileErrorText('read', this.path, error) });
      return undefined;
    }
  }

  write(issued: IssuedCertificate): void {
    try {
      replacePrivateFile(this.path, JSON.stringify({ names: this.names, issued } satisfies Kept));
    } catch (error) {
      this.logger.warn('the certificate was not stored', { reason: fileErrorText('write', this.path, error) });
    }
  }
}
