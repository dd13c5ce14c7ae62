import { createReadStream, existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Duplex } from 'node:stream';
import { text } from 'node:stream/consumers';
import {
  agentTokenWrites,
  dnsTokenWrite,
  formerServerWrites,
  invitationEntry,
  serverSecret,
  tokenWithSecret,
} from '@tribune/acl';
import type { AgentConfig } from '@tribune/config';
import { FOUNDING_FILE, FOUNDING_SNAPSHOT_FILE, type Founding } from '@tribune/model';
import { messageOf, sleep, type Clock, type Logger, type Startable } from '@tribune/platform';
import { connectionPair, sendRequest } from '@tribune/platform/http';
import { ownChange } from '@tribune/protocol';
import type { RaftServerOptions } from '@tribune/raft-core';
import { whileNobodyJoins, writeAsServer, type WriteCollaborators } from './server-writes';

export interface FounderCollaborators extends WriteCollaborators {
  /** Serves a connection of the HTTP API. */
  readonly accept: (connection: Duplex) => void | Promise<void>;
  readonly clock: Clock;
  readonly logger: Logger;
}

const POLL_MS = 100;
const RETRY_MS = 5_000;

/** Returns what `tribune cluster init` has left for this server to do, if anything. */
export function readFounding({ keys }: AgentConfig, dataPath: string): Founding | undefined {
  const path = join(dataPath, FOUNDING_FILE);
  if (!keys.cluster_ca || !existsSync(path)) return undefined;
  const saved = readFileSync(path, 'utf8');
  try {
    return JSON.parse(saved) as Founding;
  } catch {
    // The parser's error could quote a secret.
    throw new Error(`${path} is damaged`);
  }
}

/** A server with a log ignores `bootstrap`, and the secret gets its token only once, so the file cannot found a cluster twice. */
export function withFounding(options: RaftServerOptions, founding: Founding | undefined): RaftServerOptions {
  if (!founding) return options;
  const accessControl = options.accessControl && {
    ...options.accessControl,
    initialManagementToken: founding.managementToken,
  };
  return { ...options, bootstrap: true, accessControl };
}

/** Restores the backup, if there is one, stores the first tokens and invitations, and deletes the files. */
export class Founder implements Startable {
  isDone = false;
  private readonly stopping = new AbortController();

  constructor(
    private readonly founding: Founding,
    private readonly agent: Pick<AgentConfig, 'nodeName' | 'datacenter'> & { readonly dataPath: string },
    private readonly collaborators: FounderCollaborators,
  ) {}

  async start(): Promise<void> {
    void this.work();
  }

  async stop(): Promise<void> {
    this.stopping.abort();
  }

  private async work(): Promise<void> {
    const { clock, logger } = this.collaborators;
    const { signal } = this.stopping;
    while (!this.isDone && !signal.aborted) {
      try {
        if (this.hasAccess()) await this.step();
        await sleep(clock, POLL_MS, signal);
      } catch (error) {
        if (!signal.aborted) logger.error('the datacenter is not founded yet', { reason: messageOf(error) });
        await sleep(clock, RETRY_MS, signal);
      }
    }
  }

  /** The leader creates both tokens, and the management token again after a restore. */
  private hasAccess(): boolean {
    const { tables } = this.collaborators.view;
    const { managementToken, agentToken } = this.founding;
    const isStored = (secret: string): boolean => tokenWithSecret(tables, secret) !== undefined;
    return (
      serverSecret(tables) !== undefined && (managementToken === '' || [managementToken, agentToken].some(isStored))
    );
  }

  private async step(): Promise<void> {
    const { dataPath } = this.agent;
    const snapshot = join(dataPath, FOUNDING_SNAPSHOT_FILE);
    const isStored = tokenWithSecret(this.collaborators.view.tables, this.founding.agentToken) !== undefined;
    if (!isStored && existsSync(snapshot)) {
      await this.restore(snapshot);
      return rmSync(snapshot);
    }
    if (!isStored && !(await this.store())) return;
    for (const path of [snapshot, join(dataPath, FOUNDING_FILE)]) rmSync(path, { force: true });
    this.isDone = true;
    this.collaborators.logger.info('the datacenter is founded');
  }

  private store(): Promise<boolean> {
    const { view, clock } = this.collaborators;
    const { agentToken, dnsToken, invitations } = this.founding;
    const { nodeName: node, datacenter } = this.agent;
    const entries = [
      ...formerServerWrites(view.tables),
      ...agentTokenWrites(view.tables, { role: 'server', node, datacenter }, agentToken, clock.wallMs()),
      ...(dnsToken === '' ? [] : [dnsTokenWrite(view.tables, dnsToken, clock.wallMs())]),
      ...invitations.map((one) => ({ type: 'entry-set', ...invitationEntry(one) }) as const),
    ];
    return writeAsServer(this.collaborators, whileNobodyJoins(view.tables, entries), ownChange(node, 'cluster init'));
  }

  private async restore(path: string): Promise<void> {
    const [own, served] = connectionPair();
    await this.collaborators.accept(served);
    const asked = {
      ...{ method: 'PUT', path: '/v1/snapshot', headers: { 'X-Consul-Token': this.founding.managementToken } },
      ...{ createConnection: () => own, signal: this.stopping.signal },
    };
    await new Promise<void>((resolve, reject) => {
      sendRequest(asked, createReadStream(path), (response) => {
        const end = (body: string): void =>
          response.statusCode === 200 ? resolve() : reject(new Error(`the restore has failed: ${body}`));
        text(response).then(end, reject);
      }).on('error', reject);
    }).finally(() => own.destroy());
  }
}
