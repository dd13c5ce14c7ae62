import { existsSync } from 'node:fs';
import { hostname } from 'node:os';
import { join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { snapshotAgentSettings, type AgentConfig } from '@tribune/config';
import {
  joinHostPort,
  makeFolder,
  messageOf,
  scratchDirectory,
  timeoutSignal,
  type Clock,
  type Logger,
  type Readiness,
  type Timer,
} from '@tribune/platform';
import { requestOwnApi, type ApiAddress } from '@tribune/protocol';

interface Program {
  readonly name: string;
  /** The script that Node runs. */
  readonly main: string;
  readonly folder: string;
  readonly env: () => NodeJS.ProcessEnv;
}

interface Process {
  start(failed: (reason: Error) => void): Promise<void>;
  stop(): Promise<void>;
}

export interface SnapshotProcessParts {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly dataPath: string;
  readonly api: () => ApiAddress;
  /** With access control: a token with all permissions. */
  readonly secret: () => string;
  /** Whether this server has a leader. */
  readonly isReady: () => boolean;
  /** The process restarts with each new secret. `cleanUp` removes what the former one could no longer remove. */
  readonly processOf: (program: Program, cleanUp: () => Promise<void>) => Process;
}

const POLL_MS = 1_000;
const RESTART_MS = 10_000;
/** Consul's clients mark the key of a lock with these flags. */
const LOCK_FLAG = '3304740253564472344';
const BUNDLED = join(__dirname, 'snapshot-agent.js');
const PROGRAM = existsSync(BUNDLED) ? BUNDLED : join(__dirname, '../../dist/beside-server/main.js');

/**
 * `snapshot_agent` in the configuration of a server: a snapshot agent runs beside it, so that reading a snapshot again does not
 * keep the server from its work. Those of all servers share a lock, and one of them saves the snapshots.
 */
export class SnapshotProcess {
  readonly name = 'snapshot-agent';
  private readonly process: Process;
  private readonly service: string;
  private readonly lockKey: string;
  private readonly nodeName: string;
  private timer: Timer | undefined;

  constructor(
    config: Pick<AgentConfig, 'snapshotAgent' | 'tls' | 'nodeName'>,
    private readonly parts: SnapshotProcessParts,
  ) {
    const { dataPath } = parts;
    const folder = resolve(dataPath, 'saved-snapshots');
    const settings = snapshotAgentSettings(config.snapshotAgent);
    this.service = settings.get('snapshot.service') || 'consul-snapshot';
    this.lockKey = settings.get('snapshot.lock_key') || 'consul-snapshot/lock';
    this.nodeName = config.nodeName;
    makeFolder(folder, 0o700);
    const env = (): NodeJS.ProcessEnv => ({
      ...process.env,
      TMPDIR: scratchDirectory(folder),
      ...environmentOf(config, parts),
    });
    this.process = parts.processOf({ name: this.name, main: PROGRAM, folder, env }, async () => {
      await this.removeSavingCheck();
      await this.releaseLock().catch((error: unknown) =>
        parts.logger.warn('the next snapshot waits until the former lock has expired', { reason: messageOf(error) }),
      );
    });
  }

  async start(): Promise<void> {
    this.begin(POLL_MS);
  }

  async stop(): Promise<void> {
    this.timer?.cancel();
    this.timer = undefined;
    await this.process.stop();
  }

  /** The server does its work without it. */
  readiness(): Readiness {
    return { ready: true };
  }

  private begin(afterMs: number): void {
    const { clock, logger, isReady } = this.parts;
    this.timer = clock.setTimer(afterMs, () => {
      if (!isReady()) return this.begin(POLL_MS);
      const again = (error: unknown): void => {
        logger.error('the snapshot agent has ended, and starts again', { reason: messageOf(error) });
        if (!this.timer) return;
        this.begin(RESTART_MS);
        this.raiseAlarm(messageOf(error)).catch((failure: unknown) =>
          logger.warn('the check of the snapshot agent was not set', { reason: messageOf(failure) }),
        );
      };
      this.process.start(again).catch(again);
    });
  }

  private get serviceId(): string {
    return `${this.service}:${hostname()}`;
  }

  /** It would turn critical if another server got the lock. The request fails on the servers that did not have the lock. */
  private async removeSavingCheck(): Promise<void> {
    const id = encodeURIComponent(`${this.serviceId}:saving`);
    await this.put(`/v1/agent/check/deregister/${id}`, {}).catch(() => undefined);
  }

  /** The lock of the former process would last until its session has expired, and then for its lock delay. */
  private async releaseLock(): Promise<void> {
    const listed = await this.ask('GET', `/v1/session/node/${encodeURIComponent(this.nodeName)}`);
    const key = this.lockKey.split('/').map(encodeURIComponent).join('/');
    for (const { ID, Name } of JSON.parse(listed) as readonly { readonly ID: string; readonly Name: string }[]) {
      if (Name !== this.service) continue;
      await this.ask('PUT', `/v1/kv/${key}?release=${ID}&flags=${LOCK_FLAG}`);
      await this.ask('PUT', `/v1/session/destroy/${ID}`);
    }
  }

  /** A process that ends at once never registers its checks. This is the check that it takes over when it runs. */
  private async raiseAlarm(reason: string): Promise<void> {
    const id = this.serviceId;
    const check = { CheckID: `${id}:alive`, Name: 'Consul Snapshot Agent Alive', TTL: '30s', Status: 'critical' };
    await this.put('/v1/agent/service/register', { ID: id, Name: this.service, Check: check });
    const Output = `${reason}; the log of the server has the cause`;
    await this.put(`/v1/agent/check/update/${encodeURIComponent(check.CheckID)}`, { Status: 'critical', Output });
  }

  private async put(path: string, body: object): Promise<void> {
    await this.ask('PUT', path, JSON.stringify(body));
  }

  /** Resolves with the body of the response. */
  private ask(method: string, path: string, body?: string): Promise<string> {
    const { api, secret } = this.parts;
    const asked = {
      method,
      path,
      headers: { 'X-Consul-Token': secret() },
      signal: timeoutSignal(RESTART_MS),
    };
    return new Promise((done, fail) => {
      requestOwnApi(api(), { ...asked, agent: false }, body, (response) => {
        if (response.statusCode !== 200) fail(new Error(`status ${response.statusCode}`));
        text(response).then(done, fail);
      }).on('error', fail);
    });
  }
}

function environmentOf(
  { snapshotAgent, tls: { https } }: Pick<AgentConfig, 'snapshotAgent' | 'tls'>,
  { api, secret }: SnapshotProcessParts,
): NodeJS.ProcessEnv {
  const { tls, ...place } = api();
  const address = 'socketPath' in place ? `unix://${resolve(place.socketPath)}` : joinHostPort(place.host, place.port);
  return {
    TRIBUNE_SNAPSHOT_AGENT: JSON.stringify({ snapshot_agent: snapshotAgent }),
    TRIBUNE_HTTP_ADDR: address,
    TRIBUNE_HTTP_TOKEN: secret(),
    // It is this server, whatever its certificate says.
    ...(tls && { TRIBUNE_HTTP_SSL: 'true', TRIBUNE_HTTP_SSL_VERIFY: 'false' }),
    ...(tls &&
      https.certFile !== '' && {
        TRIBUNE_CLIENT_CERT: resolve(https.certFile),
        TRIBUNE_CLIENT_KEY: resolve(https.keyFile),
      }),
  };
}
