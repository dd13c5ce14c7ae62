import { canReadTopicName, readsPartOfCatalog, type Grant } from '@tribune/acl';
import type { Topic } from '@tribune/protocol';
import { topicKey, type View } from '@tribune/state-store';
import type { Tenant } from '@tribune/tenancy';
import type { Applicant } from '../tokens/permits';
import type { TokenTopics } from '../tokens/token-topics';
import type { Outage } from './outage';
import type { Question } from './question';
import { Recall, unlessRefused, type Recalled, type RecallParts } from './recall';
import { FORMER, responseKey } from './stored-entries';
import { isVacant } from './stored-rows';

export interface FormerAnswersParts extends RecallParts {
  readonly view: View;
  readonly permits: TokenTopics;
  readonly outage: Outage;
  readonly current: Recall;
  readonly applicant: (secret: string) => Applicant;
}

/** The key of the mark that the new cluster has answered a token's question. */
const answeredKey = ({ secret, request, topics }: Question): string =>
  responseKey(secret, 'answered', topics.length > 0 ? topics.map(topicKey).join() : request);

/**
 * The answers of a cluster that was replaced. One stands in while the new cluster lacks its token or its subject, and ends for good
 * once that has an answer of its own.
 */
export class FormerAnswers {
  private readonly recall: Recall;

  constructor(private readonly parts: FormerAnswersParts) {
    this.recall = new Recall(parts, FORMER);
  }

  /** Returns the answer for a caller who knows that the new cluster has none. */
  peek(question: Question): Recalled | undefined {
    const { entries, current } = this.parts;
    if (entries.get(answeredKey(question))) return undefined;
    const found = unlessRefused(() => this.recall.newest(question));
    return found && !unlessRefused(() => current.newest(question)) ? found : undefined;
  }

  /** Asks the new cluster about the question's topics, and returns the answer if that lacks them. */
  async find(question: Question): Promise<Recalled | undefined> {
    const { outage } = this.parts;
    if (!this.peek(question)) return undefined;
    const isCutOff = await outage.confirm(() => true);
    if (!isCutOff && (await this.isAnswered(question).catch(() => false)) && !outage.isSuspected) this.end(question);
    return this.peek(question);
  }

  /** The new cluster has answered the question. */
  end(question: Question): void {
    const { entries, clock } = this.parts;
    if (this.peek(question)) entries.put(answeredKey(question), '', clock.wallMs());
  }

  /** Returns the tenant of a token that only the former cluster knows. */
  async tenantOf(secret: string): Promise<Tenant | undefined> {
    const tenant = this.recall.tenantOf(secret);
    return tenant && !(await this.grantOf(secret)) ? tenant : undefined;
  }

  private async grantOf(secret: string): Promise<Grant | undefined> {
    const { permits, applicant } = this.parts;
    return permits.get(applicant(secret), undefined, 'held');
  }

  private async isAnswered({ secret, topics }: Question): Promise<boolean> {
    const { view, permits, applicant } = this.parts;
    const hasRows = (): boolean => topics.some((topic) => !isVacant(view.tables, topic));
    const grant = await this.grantOf(secret);
    if (!grant) return permits.areUnavailable;
    if (!topics.every((topic) => mayAskFor(grant, topic))) return false;
    const granted = await Promise.all(topics.map(async (topic) => permits.get(applicant(secret), topic, 'held')));
    if (!granted.includes(undefined)) return hasRows();
    // A server refuses a topic for the rows in it that the token may not read.
    return permits.areUnavailable || topics.some((topic) => permits.isRefused(secret, topic));
  }
}

/** Every cluster knows the anonymous token, but at first gives it no permissions. */
const mayAskFor = ({ authorizer, tenant }: Grant, topic: Topic): boolean =>
  topic.kind === 'catalog' ? readsPartOfCatalog(authorizer, tenant) : canReadTopicName(authorizer, topic);
