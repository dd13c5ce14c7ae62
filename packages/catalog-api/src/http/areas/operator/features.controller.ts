import { Controller } from '@nestjs/common';
import { toRead, toWrite } from '@tribune/acl';
import { featureGateRequest } from '@tribune/http-api';
import { FEATURE_GATE_SETTING, FEATURE_GATES } from '@tribune/model';
import { setting, type SettingRow } from '@tribune/state-store';
import type { Evaluated } from '../../answers/content';
import { needs } from '../../answers/read-access';
import { Reads } from '../../answers/reads';
import type { Call } from '../../call';
import { givenIndex } from '../../given-index';
import { json, type Answering, type Reply } from '../../reply';
import { Serves } from '../../route';
import { decodeBytes } from '../../decode-body';
import { featureGateJson } from './feature-gate.json';
import { FeatureGates, gateNamed, knownRow } from './feature-gates';

const TOPICS = [{ kind: 'settings' }] as const;
const READS_OPERATOR = needs(toRead.operator());
const UNKNOWN: readonly string[] = ['X-Consul-Feature-Gates-Uninitialized', 'true'];

/** Switches for features that change what existing configuration does. */
@Controller()
export class FeaturesController {
  constructor(
    private readonly reads: Reads,
    private readonly gates: FeatureGates,
  ) {}

  @Serves('GET /v1/operator/features')
  list(call: Call): Answering | Promise<Answering> {
    return this.serve(call, (row) =>
      row
        ? { content: { kind: 'json', value: FEATURE_GATES.map((gate) => featureGateJson(gate, row)) } }
        : { headers: UNKNOWN, content: { kind: 'json', value: [] } },
    );
  }

  @Serves('GET /v1/operator/feature/{name}')
  one(call: Call): Answering | Promise<Answering> {
    const name = call.requiredTail('feature gate name is required');
    return this.serve(call, (row) => {
      const gate = gateNamed(name);
      return { content: { kind: 'json', value: featureGateJson(gate, knownRow(row)) } };
    });
  }

  @Serves('PUT /v1/operator/feature/{name}')
  async set(call: Call): Promise<Reply> {
    const name = call.requiredTail('feature gate name is required');
    const body = await call.body();
    const { Enabled: enabled } = decodeBytes(
      call,
      body,
      featureGateRequest,
      false,
      'error parsing feature gate setting: ',
    );
    const atIndex = givenIndex(call, 'error parsing cas value: ') ?? 0;
    await call.caller.require(toWrite.operator());
    return json(await this.gates.set(gateNamed(name), { enabled, atIndex }, call.caller));
  }

  private serve(
    call: Call,
    answer: (row: SettingRow | undefined) => Pick<Evaluated, 'content' | 'headers'>,
  ): Answering | Promise<Answering> {
    return this.reads.serve(call, {
      topics: TOPICS,
      access: READS_OPERATOR,
      family: 'session',
      evaluate: (tables) => {
        const { index, watch, value: row } = setting(tables, FEATURE_GATE_SETTING);
        return { index, watch, ...answer(row) };
      },
    });
  }
}
