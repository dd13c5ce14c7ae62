import type * as CatalogApiModule from '@tribune/catalog-api';
import { messageOf, type Clock, type Logger, type Startable } from '@tribune/platform';
import {
  followMembership,
  type AgentApi,
  type ApiAddress,
  type MembershipApi,
  type UserEvent,
} from '@tribune/protocol';
import { parseJobSpec, runJob, type JobSpec } from './job';
import { JobStore } from './job-store';

export interface RemoteExecCollaborators {
  readonly nodeName: string;
  readonly partition: string;
  readonly membership: Pick<MembershipApi, 'watch'>;
  readonly agent: Pick<AgentApi, 'services'>;
  /** Where this agent's HTTP API listens. */
  readonly api: () => ApiAddress;
  /** The agent's own access token. */
  readonly token: () => string;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** The user event of `consul exec`. */
const EVENT_NAME = '_rexec';
/** Jobs above this number are refused: the agent does not acknowledge them. */
const JOBS_MAX = 16;

/**
 * The agent's side of `exec`: runs the commands that `_rexec` events name, and writes their output into the KV store. Only
 * started with `disable_remote_exec = false`.
 */
export class RemoteExec implements Startable {
  private readonly stopping = new AbortController();
  private jobs = 0;

  constructor(private readonly collaborators: RemoteExecCollaborators) {}

  async start(): Promise<void> {
    void followMembership(this.collaborators, this.stopping.signal, (event) => {
      if (event.kind === 'userEvent' && event.event.name === EVENT_NAME) void this.handle(event.event);
    });
  }

  async stop(): Promise<void> {
    this.stopping.abort();
  }

  private async handle(event: UserEvent): Promise<void> {
    const { logger } = this.collaborators;
    if (this.jobs >= JOBS_MAX)
      return logger.error('remote exec refused: too many jobs', { id: event.id, max: JOBS_MAX });
    this.jobs += 1;
    try {
      if (await this.isForThisAgent(event)) await this.run(event);
    } catch (error) {
      if (!this.stopping.signal.aborted) logger.error('remote exec failed', { id: event.id, reason: messageOf(error) });
    } finally {
      this.jobs -= 1;
    }
  }

  private async isForThisAgent(event: UserEvent): Promise<boolean> {
    const { isEventFor } = require('@tribune/catalog-api') as typeof CatalogApiModule;
    const { agent, nodeName } = this.collaborators;
    return await isEventFor(event, nodeName, event.serviceFilter === '' ? [] : await agent.services());
  }

  private async run(event: UserEvent): Promise<void> {
    const { api, token, nodeName, partition, clock, logger } = this.collaborators;
    const { signal } = this.stopping;
    const store = new JobStore(api(), { nodeName, partition }, event.payload, signal, token());
    const spec: JobSpec = parseJobSpec(await store.readSpec());
    await store.write('ack', '');
    logger.info('remote exec started', { id: event.id, command: spec.command || spec.args.join(' ') || 'script' });
    let code = 255;
    try {
      code = await runJob(spec, { clock, signal, upload: (number, output) => store.writeOutput(number, output) });
    } finally {
      await store.write('exit', String(code));
    }
    logger.info('remote exec finished', { id: event.id, code });
  }
}
