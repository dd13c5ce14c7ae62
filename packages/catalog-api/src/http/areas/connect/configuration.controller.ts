import { isDeepStrictEqual } from 'node:util';
import { Controller, Inject } from '@nestjs/common';
import { anything, bool, map, record, sortedMap, text, uint64 } from '@tribune/http-api';
import { badRequest } from '@tribune/platform/http-error';
import type { AuthorityApi, GivenConfiguration, ShownConfiguration } from '@tribune/protocol';
import type { Call } from '../../call';
import { empty, json, type Reply } from '../../reply';
import { Serves } from '../../route';
import { decodeBody } from '../../decode-body';
import type { CatalogApiOptions } from '../../../wiring/options';
import { AUTHORITY, OPTIONS } from '../../../wiring/tokens';
import { byAuthority } from './authority-error';

export const configurationRequest = record('CAConfiguration', {
  Provider: text,
  Config: map(anything),
  State: map(text),
  ForceWithoutCrossSigning: bool,
  force_without_cross_signing: bool,
  CreateIndex: uint64,
  ModifyIndex: uint64,
});

/** The settings of the certificate authority. */
@Controller()
export class ConfigurationController {
  constructor(
    @Inject(AUTHORITY) private readonly authority: AuthorityApi,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  @Serves('GET /v1/connect/ca/configuration')
  async configuration(call: Call): Promise<Reply> {
    const shown = await byAuthority(() => this.authority.configuration(call.caller.token));
    return json({
      Provider: shown.provider,
      Config: sortedMap(shown.config),
      State: stateOf(shown),
      ForceWithoutCrossSigning: shown.forceWithoutCrossSigning,
      CreateIndex: shown.createIndex,
      ModifyIndex: shown.modifyIndex,
    });
  }

  /** Answers when the configuration is in use. */
  @Serves('PUT /v1/connect/ca/configuration')
  async configure(call: Call): Promise<Reply> {
    const given = await decodeBody(call, configurationRequest, {
      bytesMax: this.options.limits.bodyBytesMax,
      isStrict: true,
    });
    if (Object.keys(given.State ?? {}).length > 0) await this.requireSameState(given.State, call.caller.token);
    const configuration = {
      provider: given.Provider,
      config: plainNumbers(given.Config ?? {}),
      forceWithoutCrossSigning: given.ForceWithoutCrossSigning || given.force_without_cross_signing,
      modifyIndex: Number(given.ModifyIndex),
    };
    await byAuthority(() => this.authority.configure(configuration, call.caller.token));
    return empty(200);
  }
  private async requireSameState(given: unknown, token: string): Promise<void> {
    const shown = await byAuthority(() => this.authority.configuration(token));
    if (!isDeepStrictEqual(given, stateOf(shown)))
      throw badRequest('Provider State is read-only. It must be omitted or identical to the current value');
  }
}

/** The built-in provider has none. As in Consul, tests of clients can set one. */
function stateOf({ config }: ShownConfiguration): object | null {
  const { test_state: given } = config;
  if (typeof given !== 'object' || given === null) return null;
  return Object.fromEntries(Object.entries(given).filter(([, value]) => typeof value === 'string'));
}

/** As in Consul: durations in nanoseconds are larger than exact numbers of JavaScript. */
const plainNumbers = (config: object): GivenConfiguration['config'] =>
  JSON.parse(JSON.stringify(config, (_name, value: unknown) => (typeof value === 'bigint' ? Number(value) : value)));
