import { ApiError } from '@tribune/protocol';
import { eventually, RecordingLogger } from '@tribune/testkit';
import { ask, MemoryCatalog, registration, startGateway } from './testing';

const NAMES = ['web.service.consul', 'n1.node.consul', 'missing.service.consul'];
const ANSWERED = ['NOERROR', 'NOERROR', 'NXDOMAIN'];
const unknownToken = () => new ApiError({ code: 'UNAUTHENTICATED' }, 'ACL not found');

describe.each(['full', 'on-demand'] as const)('a gateway with the %s catalog', (catalogScope) => {
  let test, catalog, logger;
  const codes = () => Promise.all(NAMES.map(async (name) => (await ask(test.gateway.port, { name, type: 'A' })).rcode));
  const reaches = (wanted) => eventually(wanted.join(), async () => (await codes()).join() === wanted.join());
  const tokenLines = () =>
    logger.records.filter(({ message }) => message.includes('ACL token')).map(({ level }) => level);

  beforeEach(async () => {
    [catalog, logger] = [new MemoryCatalog(), new RecordingLogger()];
    await catalog.register(registration('web'));
    test = await startGateway({ options: { catalogScope }, logger }, catalog);
    await reaches(ANSWERED);
  });
  afterEach(() => test.stop());

  it('fails all queries while its token is rejected, logs that once, and recovers', async () => {
    catalog.cut(unknownToken());
    await reaches(NAMES.map(() => 'SERVFAIL'));
    catalog.restore();
    await reaches(ANSWERED);
    expect(tokenLines()).toEqual(['warn', 'info']);
  });

  it('answers the first query for a name after its token was created', async () => {
    catalog.cut();
    await codes();
    catalog.cut(unknownToken());
    await reaches(NAMES.map(() => 'SERVFAIL'));
    catalog.restore();
    await catalog.register(registration('api'));
    expect((await ask(test.gateway.port, { name: 'api.service.consul', type: 'A' })).rcode).toBe('NOERROR');
  });

  it('ignores a server that learns of the token a moment late', async () => {
    const before = catalog.opened.length;
    jest.spyOn(catalog, 'watch').mockImplementationOnce(() => {
      throw unknownToken();
    });
    await catalog.register(registration('api'));
    expect((await ask(test.gateway.port, { name: 'api.service.consul', type: 'A' })).rcode).toBe('NOERROR');
    expect([catalog.opened.slice(before), tokenLines()]).toEqual([['service/api'], []]);
  });
});
