import { sleep } from '@tribune/platform';
import { ApiError } from '@tribune/protocol';
import { SimClock } from '@tribune/testkit';
import { qualify, tenant } from '@tribune/tenancy';
import { SigningQueue } from './signing-queue';

const request = (service: string) => ({ service, dnsNames: [], publicKey: '' });

test('requests wait for their turn, and for the rate limit of the server', async () => {
  const clock = new SimClock();
  const seen = { running: 0, most: 0, calls: 0 };
  const signLeaf = async ({ service }: { readonly service: string }) => {
    seen.most = Math.max(seen.most, ++seen.running);
    await sleep(clock, 20);
    seen.running--;
    if (++seen.calls % 3 === 0) throw new ApiError({ code: 'RESOURCE_EXHAUSTED' }, 'Rate limit reached');
    if (service === 'forbidden') throw new ApiError({ code: 'PERMISSION_DENIED' }, 'Permission denied');
    return { certificate: service, rootId: '', revision: 1 };
  };
  const queue = new SigningQueue({ signLeaf }, clock);
  const services = Array.from({ length: 100 }, (_, i) => (i === 7 ? 'forbidden' : `s${i}`));
  const results = services.map((service) =>
    queue.signLeaf(request(service), 'token').then(
      ({ certificate }) => certificate,
      (error: Error) => error.message,
    ),
  );
  await clock.elapse(60_000);
  expect(await Promise.all(results)).toEqual(services.with(7, 'Permission denied'));
  expect(seen.most).toBe(8);
});

test('a tenant that is above its rate delays no other', async () => {
  const signLeaf = async ({ service }: { readonly service: string }) => {
    if (service !== 'web') throw new ApiError({ code: 'RESOURCE_EXHAUSTED' }, 'rate limit exceeded');
    return { certificate: service, rootId: '', revision: 1 };
  };
  const queue = new SigningQueue({ signLeaf }, new SimClock());
  for (let at = 0; at < 20; at++) void queue.signLeaf(request(qualify(tenant('', 'shop'), `s${at}`)), 'token');
  expect(await queue.signLeaf(request('web'), 'token')).toMatchObject({ certificate: 'web' });
});
