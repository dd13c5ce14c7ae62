import { Inject, Injectable } from '@nestjs/common';
import {
  BOOTSTRAP_SETTING,
  bootstrapCommand,
  bootstrapIndex,
  creation,
  isUuid,
  managementToken,
  SERVER_TOKEN_SETTING,
  serverSecret,
  serverTokenCommand,
  tokenEntry,
  tokenJson,
  tokenWithSecret,
} from '@tribune/acl';
import { formatTime } from '@tribune/http-api';
import { REPLICATION_STATUS } from '@tribune/model';
import type { Caller } from '@tribune/pipeline';
import { messageOf, type Clock, type Logger, type Random } from '@tribune/platform';
import { HttpError, serverError } from '@tribune/platform/http-error';
import { Fence, Writes, type Requester } from '@tribune/replica';
import type { ReadTables } from '@tribune/state-store';
import { CLOCK, LOGGER, RANDOM } from '../../../wiring/tokens';
import { ResetFile } from './reset-file';
import { noServerSecret } from './server-secret';
import { ACL_TOPICS } from './topics';

const TOPICS = [{ kind: 'settings' }, { kind: 'entries', of: REPLICATION_STATUS }, ...ACL_TOPICS] as const;

/** Creates the first token, for which nobody needs a token. */
@Injectable()
export class BootstrapService {
  constructor(
    private readonly writes: Writes,
    private readonly fence: Fence,
    @Inject(RANDOM) private readonly random: Random,
    @Inject(CLOCK) private readonly clock: Clock,
    private readonly resetFile: ResetFile,
    @Inject(LOGGER) private readonly logger: Logger,
  ) {}

  /** Also again, when the file that allows it names the right index. */
  async isAllowed(): Promise<boolean> {
    const index = await this.read(bootstrapIndex);
    return index === 0 || (await this.resetFile.read()) === index;
  }

  /** Returns the JSON of the token. `secret` is '' for a random one. */
  async bootstrap(secret: string, caller: Caller, hasTenants: boolean): Promise<object> {
    // This is one read, so that the secret of a restored backup cannot carry out what the state before it allowed.
    const { index, recordIndex, server, isTaken } = await this.read((tables) => ({
      index: bootstrapIndex(tables),
      recordIndex: tables.settings.get(BOOTSTRAP_SETTING)?.modifyIndex ?? 0,
      server: serverSecret(tables),
      isTaken: isUuid(secret) && tokenWithSecret(tables, secret) !== undefined,
    }));
    // Tools that repeat the request take this error to mean that it is done, so it comes first.
    if (index > 0) await this.checkReset(index);
    if (secret !== '' && !isUuid(secret)) throw serverError('BootstrapSecret: not a valid UUID');
    if (isTaken) throw serverError('Provided token cannot be used because a token with that secret already exists.');
    if (server === undefined) throw noServerSecret();
    await this.resetFile.remove();
    const accessor = this.random.uuid();
    const by = caller.as(server);
    const isFirst = await this.writes.ask(bootstrapCommand(accessor, recordIndex), by);
    if (!isFirst) throw notAllowed(await this.read(bootstrapIndex));
    const time = formatTime(this.clock.wallMs());
    const entry = tokenEntry(
      managementToken(accessor, secret || this.random.uuid(), 'Bootstrap Token (Global Management)', time),
    );
    await this.writes.ask(creation(entry), by);
    if (index > 0) await this.replaceServerSecret(by);
    this.logger.info('the first access token was created', { accessor });
    return this.read((tables) => tokenJson(tables, tables.entries.get(entry.kind, entry.name)!, true, hasTenants));
  }

  /** Whoever had a management token could read this secret from a snapshot. If this fails, the new token is still returned. */
  private async replaceServerSecret(by: Requester): Promise<void> {
    try {
      const index = await this.read(({ settings }) => settings.get(SERVER_TOKEN_SETTING)?.modifyIndex);
      await this.writes.ask(serverTokenCommand(this.random.uuid(), index), by);
    } catch (error) {
      this.logger.warn("the servers' own token was not replaced; reset the bootstrap again", {
        reason: messageOf(error),
      });
    }
  }

  private async read<T>(query: (tables: ReadTables) => T): Promise<T> {
    return (await this.fence.read(TOPICS, false, query)).value;
  }

  private async checkReset(index: number): Promise<void> {
    const given = await this.resetFile.read();
    if (given === 0) throw notAllowed(index);
    if (given !== index) throw serverError(`Invalid bootstrap reset index (specified ${given}, reset index: ${index})`);
  }
}

const notAllowed = (index: number): HttpError =>
  new HttpError(403, `Permission denied: ACL bootstrap no longer allowed (reset index: ${index})`);
