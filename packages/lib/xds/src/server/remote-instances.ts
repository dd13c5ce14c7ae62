import type { Authorizer } from '@tribune/acl';
import { GATEWAYS, type RemoteDatacenters, type RemoteQuestion } from '@tribune/mesh';
import { BoundedMap, sleep, type Timer } from '@tribune/platform';
import type { CheckServiceNode } from '@tribune/model';
import {
  INSTANCE_IDS,
  instanceBytes,
  WatchedItems,
  type CatalogApi,
  type InstanceKey,
  type WatchCollaborators,
} from '@tribune/protocol';
import { NO_NAME } from '@tribune/tenancy';
import type { FollowedState } from './followed-state';
import { PolledQuery } from './polled-query';

/** How often the names of the datacenters are read. They change rarely. */
const NAMES_MS = 10_000;
const FIRST_NAMES_MS = 500;
/** A configuration waits this long for the first answer to a question, unless that fails sooner. */
const PATIENCE_MS = 3_000;
const LAST_ANSWERS_MAX = 4_096;
const LAST_INSTANCES_MAX = 20_000;

/** An instance counts once more for each such part of its size. */
const INSTANCE_BYTES = 8 << 10;

const weightOf = (instances: Instances): number =>
  instances.reduce((sum, one) => sum + Math.ceil(instanceBytes(one) / INSTANCE_BYTES), 0);

type Instances = readonly CheckServiceNode[];

interface Answer {
  /** Undefined before the first one. */
  current(): Instances | undefined;
  stop(): void;
}

/** What the streams that have ended knew last, by token and question, with the permissions that the token had. */
type LastAnswers = BoundedMap<string, { readonly instances: Instances; readonly rulesId: string | undefined }>;

const lastAnswers = new WeakMap<RemoteCollaborators, LastAnswers>();

function lastAnswersOf(server: RemoteCollaborators): LastAnswers {
  if (!lastAnswers.has(server))
    lastAnswers.set(server, new BoundedMap({ sizeMax: LAST_ANSWERS_MAX, weightMax: LAST_INSTANCES_MAX }));
  return lastAnswers.get(server)!;
}

export interface RemoteCollaborators extends WatchCollaborators {
  /** Also passes on questions to other datacenters. */
  readonly catalogFor: (token: () => string) => CatalogApi;
}

/** What the other datacenters, and prepared queries, answer to one proxy. Answers stay valid while a datacenter cannot be reached. */
export class RemoteInstances implements RemoteDatacenters {
  private readonly answers = new Map<string, Answer>();
  /** These questions are new, so their first answer is probably on its way. */
  private readonly awaited = new Map<string, Timer>();
  private readonly catalog: CatalogApi;
  private authorizer: Authorizer | undefined;
  private known: readonly string[] | undefined;
  private isReadingNames = false;

  /** @param follower is resumed when nothing is awaited any more, and told of each later change */
  constructor(
    private readonly token: string,
    private readonly collaborators: RemoteCollaborators,
    private readonly signal: AbortSignal,
    private readonly follower: Pick<FollowedState, 'changed' | 'resume'>,
  ) {
    this.catalog = collaborators.catalogFor(() => token);
    signal.addEventListener('abort', () => this.follow([], this.authorizer), { once: true });
  }

  /** Only mesh gateways need them. */
  get names(): readonly string[] | undefined {
    if (!this.isReadingNames) void this.readNames();
    return this.known;
  }

  /** An answer is expected so soon that a configuration should wait for it. */
  get isAwaiting(): boolean {
    return this.awaited.size > 0;
  }

  answer(question: RemoteQuestion): Instances | undefined {
    return this.answers.get(nameOf(question))?.current();
  }

  /** Returns what an earlier stream with the same token and permissions was told. */
  lastAnswer(question: RemoteQuestion, authorizer: Authorizer): Instances | undefined {
    const last = lastAnswersOf(this.collaborators).use(this.keyOf(nameOf(question)));
    return last?.rulesId === authorizer.id ? last.instances : undefined;
  }

  /** Keeps the answers to these questions current, and no others. */
  follow(asked: readonly RemoteQuestion[], authorizer: Authorizer | undefined): void {
    if (asked.length + this.answers.size === 0) return;
    const wanted = new Map(asked.map((question) => [nameOf(question), question]));
    for (const [name, answer] of this.answers) if (!wanted.has(name)) this.stop(name, answer);
    for (const [name, question] of wanted) if (!this.answers.has(name)) this.start(name, question);
    this.authorizer = authorizer;
  }

  private keyOf(name: string): string {
    return JSON.stringify([this.token, name]);
  }

  private start(name: string, question: RemoteQuestion): void {
    const { changed, resume } = this.follower;
    const failed = (): void => void (this.endWait(name) && !this.isAwaiting && resume());
    const answered = (): void => (this.endWait(name) && !this.isAwaiting ? resume() : changed());
    this.awaited.set(name, this.collaborators.clock.setTimer(PATIENCE_MS, failed));
    this.answers.set(name, question.isQuery ? this.poll(question, answered) : this.watch(question, answered, failed));
  }

  private stop(name: string, answer: Answer): void {
    const { authorizer, collaborators } = this;
    const instances = answer.current();
    if (instances)
      lastAnswersOf(collaborators).set(this.keyOf(name), { instances, rulesId: authorizer?.id }, weightOf(instances));
    answer.stop();
    this.endWait(name);
    this.answers.delete(name);
  }

  /** Returns whether the answer was still awaited. */
  private endWait(name: string): boolean {
    this.awaited.get(name)?.cancel();
    return this.awaited.delete(name);
  }

  private poll({ datacenter, service }: RemoteQuestion, answered: () => void): Answer {
    const execute = async (): Promise<Instances> => {
      const { value } = await this.catalog.executeQuery({ query: String(service), datacenter, connect: true });
      return value?.instances ?? [];
    };
    return new PolledQuery(execute, this.collaborators.clock, answered);
  }

  private watch(question: RemoteQuestion, answered: () => void, disconnected: () => void): Answer {
    const { datacenter, service, isDirect = false } = question;
    const chosen = service === GATEWAYS ? { kind: 'mesh-gateway' } : { connect: !isDirect };
    const items = new WatchedItems<CheckServiceNode, InstanceKey>(
      {
        ...INSTANCE_IDS,
        name: nameOf(question),
        open: (from, signal) =>
          this.catalog.watch(service === GATEWAYS ? NO_NAME : service, { ...from, ...chosen, datacenter }, signal),
      },
      answered,
    );
    void Object.assign(items, { disconnected }).start(this.collaborators);
    return { current: () => (items.first.arrived ? items.current() : undefined), stop: () => items.stop() };
  }

  private async readNames(): Promise<void> {
    this.isReadingNames = true;
    while (!this.signal.aborted) {
      // The own one is the first.
      const names = (await this.catalog.listDatacenters().catch(() => undefined))?.slice(1).sort() ?? this.known;
      const isNew = names?.join() !== this.known?.join();
      const notify = this.known ? this.follower.changed : this.follower.resume;
      this.known = names;
      if (isNew) notify();
      await sleep(this.collaborators.clock, names ? NAMES_MS : FIRST_NAMES_MS, this.signal);
    }
  }
}

function nameOf({ datacenter, service, isQuery = false, isDirect = false }: RemoteQuestion): string {
  return service === GATEWAYS ? `${datacenter}/` : `${datacenter}/${service.toLowerCase()}/${isQuery}/${isDirect}`;
}
