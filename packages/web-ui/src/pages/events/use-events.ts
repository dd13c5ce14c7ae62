import type { AnswerTo } from '../../api/request';
import { useAnswer, type Answer } from '../../live/answers';
import { nodes, services } from '../../live/tables';
import { bareName, eventQuery, type EventFilter, type EventQuery } from './event-filter';

const SHOWN = 200;

export interface AskedEvents {
  readonly query: EventQuery;
  readonly answer: Answer<AnswerTo<'GET /v1/events'>>;
  /** Only the events that have this name are meant; '' for all. */
  readonly name: string;
}

/** The servers find the events of a service or node by an index. Other names, such as IDs of instances, are looked for page by page. */
export function useEvents(filter: EventFilter): AskedEvents {
  const name = bareName(filter.text);
  const [isNode, isService] = [nodes.get(name) !== undefined, services.get(name) !== undefined];
  const indexed = { ...eventQuery(filter, isNode ? 'node' : 'service'), limit: SHOWN };
  const found = useAnswer('GET /v1/events', indexed).value;
  // A service that has been removed still has its events.
  const isUnknown = name !== '' && !isNode && !isService && found.data?.Events.length === 0;
  const all = isUnknown || (isNode && isService) ? { ...eventQuery(filter, 'any'), limit: SHOWN } : undefined;
  const answer = useAnswer('GET /v1/events', all).value;
  return all ? { query: all, answer, name } : { query: indexed, answer: found, name: '' };
}
