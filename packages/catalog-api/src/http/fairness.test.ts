import { fairnessOf } from '@tribune/client-limits';
import { Metrics, silentLogger } from '@tribune/platform';
import { ABOVE_SHARE } from '@tribune/protocol';
import { StateError } from '@tribune/replica';
import { SimClock } from '@tribune/testkit';
import { httpCall, testPipeline } from '../../test/http-call';
import { httpErrorOf } from './http-error';

const nextTurn = () => new Promise(setImmediate);
const LARGE = { 'content-length': '400000' };

/** Returns a pipeline in which the token `careless` has begun 200 large writes that never end. */
function flooded() {
  const [clock, metrics] = [new SimClock(), new Metrics()];
  const { run } = testPipeline({ fairness: fairnessOf({ clock, metrics, logger: silentLogger }) });
  const ask = (operation: string, token: string) => run(httpCall(operation, '', () => 'handled', { token }));
  const seen = { begun: 0, errors: [] as unknown[] };
  const hang = () => (seen.begun++, new Promise(() => undefined));
  for (const route of ['PUT /v1/kv/{key}', 'PUT /v1/txn'])
    for (let i = 0; i < 100; i++) {
      const written = run(httpCall(route, '', hang, { token: 'careless', headers: LARGE })) as Promise<unknown>;
      written.catch((error: unknown) => seen.errors.push(error));
    }
  const pass = async (ms: number): Promise<void> => {
    for (let passed = 0; passed <= ms; passed += 125) await nextTurn().then(() => clock.advance(125));
  };
  return { ask, seen, pass, metrics };
}

test('a flood holds up neither other tokens nor its own renewals, health updates and diagnostics', () => {
  const { ask, seen } = flooded();
  expect(seen.begun).toBe(4);
  expect(ask('PUT /v1/kv/{key}', 'good')).toBe('handled');
  expect(ask('PUT /v1/kv/{key}', 'careless')).toBeInstanceOf(Promise);
  const first = ['PUT /v1/session/renew/{id}', 'PUT /v1/lease/renew/{id}', 'PUT /v1/agent/check/pass/{id}'];
  for (const operation of [...first, 'GET /v1/operator/top'])
    for (let i = 0; i < 100; i++) expect(ask(operation, 'careless')).toBe('handled');
});

test('it gets 429 after five seconds, but only if another client has come', async () => {
  const { ask, seen, pass, metrics } = flooded();
  await pass(6_000);
  expect(seen.errors).toEqual([]);
  void ask('GET /v1/kv/{key}', 'good');
  await pass(500);
  expect(seen.begun + seen.errors.length).toBe(200);
  expect(httpErrorOf(seen.errors[0])).toMatchObject({ status: 429, detail: { retryAfterS: 1 } });
  const exposed = await metrics.expose();
  expect(exposed).toContain(`tribune_client_shed_total ${seen.errors.length}`);
  expect(exposed).toContain('tribune_client_cost_ratio{token="",client="10.0.0.1",route="PUT /v1/kv/"}');
  expect(exposed).not.toContain('careless');
});

test("the leader's refusal of a write reaches the client of another agent as 429", () => {
  const refusal = new StateError({ code: 'OVERLOADED' }, ABOVE_SHARE);
  expect(httpErrorOf(refusal)).toMatchObject({ status: 429, detail: { retryAfterS: 1 } });
});
