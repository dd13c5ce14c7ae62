import { FEATURE_GATE_SETTING } from '@tribune/model';
import { startHarness, type Harness } from './harness/agent-harness';
import { asking, jsonOf, textOf, type Ask } from './harness/ask';

const GATE = 'api-gateway-upstream-routing';
const OTHER = { later: { enabled: true, source: 'operator' } };

interface Gate {
  readonly PolicyIndex: number;
}

let harness: Harness;
let ask: Ask;

beforeEach(async () => {
  harness = await startHarness();
  ask = asking(harness);
});
afterEach(() => harness.stop());

const change = async (enabled: boolean, query = '') =>
  jsonOf<{ Applied: boolean; Feature: Gate }>(
    await ask(`PUT /v1/operator/feature/${GATE}${query}`, { Enabled: enabled }),
  );

test('until all servers know them, there are no gates', async () => {
  const list = await ask('GET /v1/operator/features');
  expect([jsonOf(list), list.headers['x-consul-feature-gates-uninitialized']]).toEqual([[], 'true']);
  expect((await ask(`GET /v1/operator/feature/${GATE}`)).status).toBe(503);
  expect((await ask(`PUT /v1/operator/feature/${GATE}`, { Enabled: true })).status).toBe(503);
});

test('an operator opens a gate; those that this version does not know stay as they are', async () => {
  const value = JSON.stringify(OTHER);
  harness.state.apply({ type: 'setting', name: FEATURE_GATE_SETTING, value });
  const [before] = jsonOf<Gate[]>(await ask('GET /v1/operator/features'));
  expect(before).toMatchObject({ Name: GATE, EffectiveEnabled: false, Eligible: true, Source: 'registry-default' });

  expect(await change(true, `?cas=${before!.PolicyIndex + 1}`)).toEqual({ Applied: false, Feature: before });
  const { Applied, Feature } = await change(true, `?cas=${before!.PolicyIndex}`);
  expect(Applied).toBe(true);
  expect(Feature).toMatchObject({ EffectiveEnabled: true, Source: 'operator', Reason: 'operator-enabled' });
  expect(Feature.PolicyIndex).toBeGreaterThan(before!.PolicyIndex);
  expect(jsonOf(await ask(`GET /v1/operator/feature/${GATE}`))).toEqual(Feature);

  const stored = harness.state.view.tables.settings.get(FEATURE_GATE_SETTING)!.value;
  expect(JSON.parse(stored)).toEqual({ ...OTHER, [GATE]: { enabled: true, source: 'operator' } });
});

test.each(['GET', 'PUT'])('%s: a gate that does not exist', async (method) => {
  const answer = await ask(`${method} /v1/operator/feature/other`, method === 'PUT' ? { Enabled: true } : undefined);
  expect([answer.status, textOf(answer)]).toEqual([404, 'unknown feature gate "other"']);
});
