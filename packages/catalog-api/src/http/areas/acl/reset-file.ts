import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { Inject, Injectable } from '@nestjs/common';
import { BOOTSTRAP_RESET_FILE } from '@tribune/model';
import type { Logger } from '@tribune/platform';
import type { AgentControl, CatalogApiOptions } from '../../../wiring/options';
import { CONTROL, LOGGER, OPTIONS } from '../../../wiring/tokens';

/**
 * `acl-bootstrap-reset` in the data folder of a server: with the index of the last bootstrap in it, whoever can write there can
 * create another first token.
 */
@Injectable()
export class ResetFile {
  /** Undefined on agents without a data folder. */
  private readonly path: string | undefined;

  constructor(
    @Inject(OPTIONS) { dataDir }: CatalogApiOptions,
    @Inject(LOGGER) private readonly logger: Logger,
    @Inject(CONTROL) private readonly control: AgentControl,
  ) {
    this.path = dataDir === undefined ? undefined : join(dataDir, BOOTSTRAP_RESET_FILE);
  }

  /** The index in the file; 0 without. */
  async read(): Promise<number> {
    const own = this.path === undefined ? '' : await readFile(this.path, 'utf8').catch(() => '');
    const text = own || ((await this.control.bootstrapReset?.read()) ?? '');
    const index = /^\s*(\d{1,15})/.exec(text)?.[1];
    if (index === undefined && text !== '')
      this.logger.error('no index in the bootstrap reset file', { path: this.path });
    return Number(index ?? 0);
  }

  /** It must not allow another bootstrap, for example after a restore. */
  async remove(): Promise<void> {
    if (this.path !== undefined) await rm(this.path, { force: true });
    await this.control.bootstrapReset?.remove();
  }
}
