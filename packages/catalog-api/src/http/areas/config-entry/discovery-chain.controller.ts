import { Controller, Inject } from '@nestjs/common';
import { toRead } from '@tribune/acl';
import { ChainError, chainJson, compileChain, decodeOverrides, type ChainOverrides } from '@tribune/config-entry';
import { entriesIndex, ENTRY_TOPICS, ENTRY_WATCHES, StoredEntries } from '@tribune/config-entry/stored-entries';
import { activeRoot } from '@tribune/mesh';
import { badRequest, serverError } from '@tribune/platform/http-error';
import { CERTIFICATE_ROOT, CHOSEN_ADDRESSES, namedPort, trustDomainOf, VIRTUAL_ADDRESS } from '@tribune/model';
import { entries, type ReadTables } from '@tribune/state-store';
import { lowerCased, type StoredName } from '@tribune/tenancy';
import type { Evaluated } from '../../answers/content';
import { needs } from '../../answers/read-access';
import { Reads } from '../../answers/reads';
import { chosenAddresses } from '../connect/chosen-addresses';
import { connectDisabled } from '../connect/connect-disabled';
import type { Call } from '../../call';
import type { Answering } from '../../reply';
import { Serves } from '../../route';
import { decodeObject } from '../../decode-body';
import type { CatalogApiOptions } from '../../../wiring/options';
import { OPTIONS } from '../../../wiring/tokens';

const TOPICS = [
  ...ENTRY_TOPICS,
  ...[CERTIFICATE_ROOT, VIRTUAL_ADDRESS, CHOSEN_ADDRESSES].map((of) => ({ kind: 'entries', of }) as const),
];
const DECODING = 'Request decoding failed: ';

/** How requests for a service find its instances, compiled from the configuration entries. */
@Controller()
export class DiscoveryChainController {
  constructor(
    private readonly reads: Reads,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  @Serves('GET /v1/discovery-chain/{service}')
  get(call: Call): Answering | Promise<Answering> {
    return this.serve(call, {});
  }

  @Serves('POST /v1/discovery-chain/{service}')
  async getWithOverrides(call: Call): Promise<Answering> {
    call.requiredTail('Missing chain name');
    const body = await call.body();
    const overrides = decodeOverrides(decodeObject(body, DECODING));
    if (typeof overrides === 'string') throw badRequest(overrides);
    return this.serve(call, overrides);
  }

  private serve(call: Call, overrides: ChainOverrides): Answering | Promise<Answering> {
    const service = call.qualify(call.requiredTail('Missing chain name'));
    const datacenter = call.query.get('compile-dc') || this.options.datacenter;
    return this.reads.serve(call, {
      topics: TOPICS,
      isForServers: !this.options.connect,
      access: needs(toRead.service(service)),
      family: 'discovery',
      cacheable: true,
      variant: Object.values(overrides).some(Boolean) ? JSON.stringify(overrides) : '',
      evaluate: (tables) => this.evaluate(tables, { service, datacenter, overrides }, call.hasTenants),
    });
  }

  private evaluate(
    tables: ReadTables,
    request: { readonly service: StoredName; readonly datacenter: string; readonly overrides: ChainOverrides },
    hasTenants: boolean,
  ): Evaluated {
    if (!this.options.connect) throw connectDisabled();
    const root = activeRoot(entries(tables, CERTIFICATE_ROOT).value);
    if (!root) throw serverError('no cluster ca config setup');
    const trustDomain = trustDomainOf(root);
    try {
      const compiled = compileChain({ ...request, trustDomain }, new StoredEntries(tables));
      const address = tables.entries.get(VIRTUAL_ADDRESS, lowerCased(request.service));
      const virtual = address && {
        own: JSON.parse(address.value) as string,
        chosen: chosenAddresses(tables, request.service),
        ports: portAddresses(tables, request.service),
      };
      const value = { Chain: chainJson(compiled, virtual, hasTenants) };
      const watch = [...ENTRY_WATCHES, `entries/${VIRTUAL_ADDRESS}`, `entries/${CHOSEN_ADDRESSES}`] as const;
      return { index: entriesIndex(tables), watch, content: { kind: 'json', value } };
    } catch (error) {
      throw error instanceof ChainError ? serverError(`failed to compile discovery chain: ${error.message}`) : error;
    }
  }
}

/** By the name of the port. Null without any. */
function portAddresses({ entries }: ReadTables, service: string): Readonly<Record<string, string>> | null {
  const found = entries.ofKind(VIRTUAL_ADDRESS).flatMap(({ name, value }) => {
    const port = namedPort(name);
    return port?.service === service.toLowerCase() ? [[port.port, JSON.parse(value) as string] as const] : [];
  });
  return found.length === 0 ? null : Object.fromEntries(found);
}
