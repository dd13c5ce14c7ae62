import { MapReading } from '@tribune/http-api';
import type { Stored } from '../kind';
import type { ServiceIntentions } from '../kinds/service-intentions';
import { serviceIntentions } from '../kinds/service-intentions';
import { Decisions } from './decision';
import { matchIntentions } from './match';
import { decidingIntentions } from './sources';

/** `web → api allow`: sources and destinations can be `*`. */
function intentions(...lines: readonly string[]): readonly Stored<ServiceIntentions>[] {
  return lines.map((line, index) => {
    const [source, , destination, action] = line.split(' ');
    const given = { Kind: 'service-intentions', Name: destination, Sources: [{ Name: source, Action: action }] };
    const entry = serviceIntentions.type.read(given, new MapReading());
    return { entry: serviceIntentions.normalize!(entry), createIndex: index, modifyIndex: index };
  });
}

const SOURCES = ['web', 'db', 'other'];

test.each([
  [['* → api deny', 'web → * allow']],
  [['web → api allow', '* → api deny', 'db → * allow']],
  [['web → * deny', '* → * allow']],
  [['web → api deny', 'web → * allow', '* → * allow']],
])('rules without an order decide as the intentions do: %j', (lines) => {
  const matching = matchIntentions(intentions(...lines), 'destination', 'api');
  const decisions = new Decisions(matching, 'source', false);
  const rules = decidingIntentions(matching);
  for (const source of SOURCES) {
    const covers = (name: string): boolean => name === source || name === '*';
    const deciding = rules.filter(
      ({ intention, exceptions }) =>
        covers(intention.SourceName) && !exceptions.some((exception) => covers(exception.SourceName)),
    );
    expect(deciding.length).toBeLessThanOrEqual(1);
    expect(deciding[0]?.intention.Action === 'allow').toBe(decisions.with(source).Allowed);
  }
});
