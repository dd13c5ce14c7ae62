import { askForWhole } from '@tribune/pipeline/forwarding';
import { formatTime } from '@tribune/http-api';
import { messageOf, sleep, withTimeLimit, type Clock, type Logger } from '@tribune/platform';
import {
  connectsDatacenters,
  FEDERATION_STATE,
  instanceWithoutCredentials,
  type CheckServiceNode,
  type FederationState,
} from '@tribune/model';
import { serviceHealth, type Command, type ReadTables, type View } from '@tribune/state-store';
import { unscoped } from '@tribune/tenancy';
import type { Datacenters } from '../../datacenters/datacenters';
import type { ServerWrites } from '../server-writes';
import type { SingleTask } from '../single-tasks';

export interface FederationOptions {
  readonly datacenter: string;
  readonly primaryDatacenter: string;
}

export interface FederationCollaborators {
  readonly view: View;
  readonly writes: ServerWrites;
  readonly datacenters: Pick<Datacenters, 'stateOf' | 'agentFor' | 'isOfConsul'>;
  /** `acl.tokens.replication` */
  readonly token: () => string;
  readonly clock: Clock;
  readonly logger: Logger;
}

const INTERVAL_MS = 1_000;
/** As in Consul. Gateways can fail and recover often. */
const PAUSE_MS = 5_000;

/** Tells all datacenters where the mesh gateways of this one are: the primary stores it, and the others copy it from there. */
export class FederationTask implements SingleTask {
  private failures = 0;
  /** What a primary of Consul was told. Its copy comes back with other details, so it cannot be compared. */
  private toldConsul = '';

  constructor(
    private readonly options: FederationOptions,
    private readonly collaborators: FederationCollaborators,
  ) {}

  async run(signal: AbortSignal): Promise<void> {
    const { clock } = this.collaborators;
    while (!signal.aborted) {
      const isWritten = await this.update().catch((error: unknown) => this.failed(messageOf(error)));
      await sleep(clock, isWritten ? PAUSE_MS : INTERVAL_MS, signal);
    }
  }

  /** One failure is usual while servers start. */
  private failed(reason: string): true {
    if (++this.failures === 2)
      this.collaborators.logger.warn('other datacenters do not know the mesh gateways of this one', { reason });
    return true;
  }

  /** Whether something had changed. */
  private async update(): Promise<boolean> {
    const { datacenter, primaryDatacenter } = this.options;
    const { view, writes, clock } = this.collaborators;
    const { tables } = view;
    const known = tables.entries.get(FEDERATION_STATE, unscoped(datacenter));
    const gateways = gatewaysIn(tables).map(instanceWithoutCredentials);
    if (known && JSON.stringify((JSON.parse(known.value) as FederationState).gateways) === JSON.stringify(gateways))
      return false;
    const isOfConsul = this.collaborators.datacenters.isOfConsul(primaryDatacenter) && primaryDatacenter !== datacenter;
    if (known && isOfConsul && this.toldConsul === JSON.stringify(gateways)) return false;
    const state: FederationState = { datacenter, gateways, updatedAt: formatTime(clock.wallMs()) };
    const command: Command = {
      ...{ type: 'entry-set', kind: FEDERATION_STATE, name: unscoped(datacenter) },
      value: JSON.stringify(state),
    };
    if (primaryDatacenter === datacenter) await writes.ask(command);
    else await (isOfConsul ? this.tellConsul(state) : this.tell(command));
    this.failures = 0;
    return true;
  }

  private async tell(command: Command): Promise<void> {
    const { datacenters, token, writes } = this.collaborators;
    const primary = datacenters.stateOf(this.options.primaryDatacenter, token());
    try {
      await primary.write(command, writes.origin());
    } finally {
      primary.close();
    }
  }

  private async tellConsul(state: FederationState): Promise<void> {
    const { datacenters, token } = this.collaborators;
    const agent = datacenters.agentFor(this.options.primaryDatacenter);
    if (!agent) throw new Error(`no server of ${this.options.primaryDatacenter} is known`);
    const signal = withTimeLimit(new AbortController().signal, 2 * PAUSE_MS);
    const question = { method: 'PUT', path: '/v1/internal/replication/gateways', body: JSON.stringify(state), signal };
    const { status, body } = await askForWhole(agent, { ...question, headers: { 'X-Consul-Token': token() } }, 1 << 16);
    if (status !== 200) throw new Error(String(body));
    this.toldConsul = JSON.stringify(state.gateways);
  }
}

function gatewaysIn(tables: ReadTables): readonly CheckServiceNode[] {
  const names = new Set(
    tables.services
      .gateways()
      .filter(connectsDatacenters)
      .map(({ service }) => service),
  );
  const instances = [...names].flatMap((name) => serviceHealth(tables, name).value);
  return instances.filter(({ service }) => connectsDatacenters(service));
}
