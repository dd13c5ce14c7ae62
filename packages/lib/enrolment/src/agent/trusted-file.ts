import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type * as ClusterModule from '@tribune/authority/cluster';
import { CLUSTER_CA_FILE } from '@tribune/model';
import { fileErrorText, type Logger } from '@tribune/platform';

/** The file in which a client agent with `cluster_ca` keeps the authorities that the servers have named last. */
export class TrustedFile {
  private readonly path: string;

  constructor(
    private readonly dataPath: string,
    private readonly logger: Logger,
  ) {
    this.path = join(dataPath, CLUSTER_CA_FILE);
  }

  /** Returns whether the file has exactly these certificates. */
  has(authorities: readonly string[]): boolean {
    try {
      return readFileSync(this.path, 'utf8') === authorities.join('');
    } catch {
      return false;
    }
  }

  write(authorities: readonly string[]): void {
    if (this.has(authorities)) return;
    try {
      (require('@tribune/authority/cluster') as typeof ClusterModule).writeTrustedCertificates(
        this.dataPath,
        authorities,
      );
    } catch (error) {
      this.logger.warn('the trusted certificates were not stored', {
        reason: fileErrorText('write', this.path, error),
      });
    }
  }
}
