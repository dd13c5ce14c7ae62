import type { AgentApi, LocalService, UserEvent } from '@tribune/protocol';
import { RecordingLogger } from '@tribune/testkit';
import { createQueryResources } from '../../../core/queries/query-run';
import { EventFilter } from './event-filter';

const RESOURCES = createQueryResources({ queryTimeMs: 1_000, replyBytesMax: 0 });
let services: { service: { id: string; tags: string[] } }[] = [];
const agent = { services: () => Promise.resolve(services as unknown as LocalService[]) } as unknown as AgentApi;
const event = (over: Partial<UserEvent>): UserEvent => ({
  id: 'e1',
  name: 'deploy',
  payload: new Uint8Array(),
  nodeFilter: '',
  serviceFilter: '',
  tagFilter: '',
  version: 1,
  ltime: 1,
  ...over,
});
const filter = (): EventFilter => new EventFilter({ nodeName: 'web-1' }, agent, new RecordingLogger(), RESOURCES);

beforeEach(() => {
  services = [{ service: { id: 'api', tags: ['v1'] } }, { service: { id: 'db-2', tags: ['v2', 'primary'] } }];
});

test.each<[Partial<UserEvent>, boolean]>([
  [{}, true],
  [{ nodeFilter: 'web' }, true],
  [{ nodeFilter: '^eb' }, false],
  [{ nodeFilter: '[' }, false],
  [{ serviceFilter: '^db-' }, true],
  [{ serviceFilter: 'cache' }, false],
  [{ serviceFilter: 'db', tagFilter: 'prim' }, true],
  [{ serviceFilter: 'api', tagFilter: 'prim' }, false],
  [{ nodeFilter: 'web', serviceFilter: 'cache' }, false],
  [{ name: '_rexec' }, false],
])('%j: %s', async (over, isTaken) => {
  expect(await filter().matching([event(over)])).toHaveLength(isTaken ? 1 : 0);
});

test('an event is matched against the services registered when it was first seen', async () => {
  const one = filter();
  const [early, late] = [event({ id: 'a', serviceFilter: 'cache' }), event({ id: 'b', serviceFilter: 'cache' })];
  expect(await one.matching([early])).toEqual([]);
  services.push({ service: { id: 'cache', tags: [] } });
  expect(await one.matching([early, late])).toEqual([late]);
  services.length = 0;
  expect(await one.matching([late])).toEqual([late]);
});
