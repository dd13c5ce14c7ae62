import { management, type Caller } from '../fixture/callers';
import { Subject } from '../fixture/subject';
import { DEFAULT } from '../fixture/tenants';
import type { World } from '../fixture/world';
import { CHANGES } from '../operations/changes';
import { comparedPart, differenceOf } from '../operations/differences';
import { HTTP_READS, type HttpRead } from '../operations/http-reads';
import { requestOf } from '../operations/routes';
import type { HttpConnections } from '../transports/http';
import type { Agent, Response } from '../transports/messages';
import { inClients } from './clients';
import { canBlock } from './http-paths';
import { indexOf } from './indexes';
import { exists, sendRead } from './reads';
import { isSelected, type Report } from './report';

/** As in Consul, an error with a message ends a query at once, and has the index 1 or none. */
const hasIndex = (response: Response): boolean =>
  response.status === 200 || (response.status === 404 && response.body === '');

/** A client that repeats one blocking query. */
class Watcher {
  private last: { readonly target: string; readonly response: Response } | undefined;

  constructor(
    readonly read: HttpRead,
    private readonly subject: Subject,
    private readonly agent: Agent,
    private readonly caller: Caller,
  ) {}

  /** The same query, which no cache knows yet, must have the same body: otherwise the change has not woken it. */
  async check(http: HttpConnections, report: Report, change: string, step: number): Promise<void> {
    const { name, route, sample } = this.read;
    const { target } = requestOf(route, sample, this.subject);
    const before = this.last?.target === target ? this.last.response : undefined;
    const waiting = `index=${(before && indexOf(before)) || 1}&wait=1ms`;
    const response = await this.send(http, waiting);
    this.last = { target, response };
    if (!before || !hasIndex(before) || !hasIndex(response)) return;
    const who = `after ${change}, for ${this.caller.name}`;
    // As in Consul, a few routes never report an index.
    const isIndexed = [before, response].some((one) => !Number.isNaN(indexOf(one)));
    if (isIndexed && this.differ(before, response) && !(indexOf(response) > indexOf(before)))
      report.add(name, 'the body changes without a higher index', who, before, response);
    const fresh = await this.send(http, `step=${step}`);
    // Background work can have changed it between the two.
    if (this.differ(response, fresh) && !this.differ(response, await this.send(http, waiting)))
      report.add(name, 'a change does not reach the blocking query', who, response, fresh);
  }

  private send(http: HttpConnections, query: string): Promise<Response> {
    return sendRead(http, this.agent, this.read, this.subject, this.caller, { query });
  }

  private differ(a: Response, b: Response): boolean {
    return a.status !== b.status || comparedPart(this.read.name, a) !== comparedPart(this.read.name, b);
  }
}

/** Clients compare indexes to notice a change, so every blocking route must report a higher one whenever its body has changed. */
export async function checkChangedBodies(world: World, report: Report): Promise<void> {
  const { leader, client } = world.cluster;
  // The restricted token may read what has this name.
  const subject = new Subject(DEFAULT, 'web-changing', [leader], world.unmarked);
  const reads = HTTP_READS.filter(
    (read) =>
      isSelected(read.name) &&
      canBlock(read) &&
      !read.sample.until &&
      differenceOf(read.name) !== 'content' &&
      exists(read.route, world, DEFAULT),
  );
  const watchers = reads.flatMap((read) => [
    new Watcher(read, subject, leader, management),
    new Watcher(read, subject, client, world.of(DEFAULT).restricted),
  ]);
  await inClients(watchers, (watcher, http) => watcher.check(http, report, 'nothing', -1));
  for (const [step, { name, make }] of CHANGES.entries()) {
    await make(subject);
    await inClients(watchers, (watcher, http) => watcher.check(http, report, name, step));
  }
}
