import { GATEWAYS, type RemoteDatacenters, type RemoteQuestion } from '@tribune/mesh';
import { sleep } from '@tribune/platform';
import type { CheckServiceNode } from '@tribune/model';
import {
  INSTANCE_IDS,
  WatchedItems,
  type CatalogApi,
  type InstanceKey,
  type WatchCollaborators,
} from '@tribune/protocol';
import { NO_NAME } from '@tribune/tenancy';
import { PolledQuery } from './polled-query';

/** How often the names of the datacenters are read. They change rarely. */
const NAMES_MS = 10_000;

interface Answer {
  /** Undefined before the first one. */
  current(): readonly CheckServiceNode[] | undefined;
  stop(): void;
}

/** What the other datacenters, and prepared queries, answer to one proxy. Answers stay valid while a datacenter cannot be reached. */
export class RemoteInstances implements RemoteDatacenters {
  private readonly answers = new Map<string, Answer>();
  private known: readonly string[] = [];
  private isReadingNames = false;

  /** @param changed called after each change of an answer */
  constructor(
    private readonly catalog: CatalogApi,
    private readonly collaborators: WatchCollaborators,
    private readonly signal: AbortSignal,
    private readonly changed: () => void,
  ) {
    signal.addEventListener('abort', () => this.follow([]), { once: true });
  }

  /** Only mesh gateways need them. */
  get names(): readonly string[] {
    if (!this.isReadingNames) void this.readNames();
    return this.known;
  }

  answer(question: RemoteQuestion): readonly CheckServiceNode[] | undefined {
    return this.answers.get(nameOf(question))?.current();
  }

  /** Keeps the answers to these questions current, and forgets all others. */
  follow(asked: readonly RemoteQuestion[]): void {
    if (asked.length + this.answers.size === 0) return;
    const wanted = new Map(asked.map((question) => [nameOf(question), question]));
    for (const [name, answer] of this.answers) {
      if (wanted.has(name)) continue;
      answer.stop();
      this.answers.delete(name);
    }
    for (const [name, question] of wanted)
      if (!this.answers.has(name))
        this.answers.set(name, question.isQuery ? this.poll(question) : this.watch(name, question));
  }

  private poll({ datacenter, service }: RemoteQuestion): Answer {
    const execute = async (): Promise<readonly CheckServiceNode[]> => {
      const { value } = await this.catalog.executeQuery({ query: String(service), datacenter, connect: true });
      return value?.instances ?? [];
    };
    return new PolledQuery(execute, this.collaborators.clock, this.changed);
  }

  private watch(name: string, { datacenter, service, isDirect = false }: RemoteQuestion): Answer {
    const chosen = service === GATEWAYS ? { kind: 'mesh-gateway' } : { connect: !isDirect };
    const items = new WatchedItems<CheckServiceNode, InstanceKey>(
      {
        ...{ name, ...INSTANCE_IDS },
        open: (from, signal) =>
          this.catalog.watch(service === GATEWAYS ? NO_NAME : service, { ...from, ...chosen, datacenter }, signal),
      },
      this.changed,
    );
    void items.start(this.collaborators);
    return { current: () => (items.first.arrived ? items.current() : undefined), stop: () => items.stop() };
  }

  private async readNames(): Promise<void> {
    this.isReadingNames = true;
    while (!this.signal.aborted) {
      // The own one is the first.
      const [, ...names] = await this.catalog.listDatacenters().catch(() => ['', ...this.known]);
      const isNew = names.sort().join() !== this.known.join();
      this.known = names;
      if (isNew) this.changed();
      await sleep(this.collaborators.clock, NAMES_MS, this.signal);
    }
  }
}

function nameOf({ datacenter, service, isQuery = false, isDirect = false }: RemoteQuestion): string {
  return service === GATEWAYS ? `${datacenter}/` : `${datacenter}/${service.toLowerCase()}/${isQuery}/${isDirect}`;
}
