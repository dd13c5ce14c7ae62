import { Controller, Inject } from '@nestjs/common';
import { may, toRead, toWrite } from '@tribune/acl';
import { entriesIndex, ENTRY_TOPICS, ENTRY_WATCHES } from '@tribune/config-entry/stored-entries';
import { namedExports, peeringNamed, peeringOf, peerStatus, shownPeering, type PeerStatus } from '@tribune/federation';
import { establishRequest, peeringRecord, tokenRequest, type Type } from '@tribune/http-api';
import { chain } from '@tribune/pipeline';
import { badRequest, notFound, serverError } from '@tribune/platform/http-error';
import { partitionOfName, PEER_EXPORTS, PEERING } from '@tribune/model';
import {
  entries,
  frozenTables,
  latestEntryIndex,
  maxIndex,
  type EntryRow,
  type ReadTables,
} from '@tribune/state-store';
import { isInTenant, type StoredName } from '@tribune/tenancy';
import { FILTERED, needs } from '../../answers/read-access';
import { Reads, type ReadSpec } from '../../answers/reads';
import { RowFilter } from '../../../core/queries/filter/row-filter';
import type { Call } from '../../call';
import { empty, json, type Answering, type Reply } from '../../reply';
import { Serves } from '../../route';
import { decodeBytes } from '../../decode-body';
import type { CatalogApiOptions } from '../../../wiring/options';
import type { QueryRun } from '../../../core/queries/query-run';
import type { CatalogApiCollaborators } from '../../../core/collaborators';
import { COLLABORATORS, OPTIONS } from '../../../wiring/tokens';
import { ServiceSummary, summaryJson } from '../ui/service-summary';
import { exportsTo, exportWatches, wildcardServices } from './peer-exports';
import { PeeringService } from './peering.service';

const TOPICS = [
  { kind: 'entries', of: PEERING },
  { kind: 'entries', of: PEER_EXPORTS },
] as const;
const EXPORT_TOPICS = [...TOPICS, ...ENTRY_TOPICS, { kind: 'catalog' }] as const;
const NO_STREAM: PeerStatus = { isFailing: true, imported: [], heardMs: 0 };
const PARTITIONS = 'Partitions are a Consul Enterprise feature';

/** Clusters that exchange services with this one. */
@Controller()
export class PeeringController {
  constructor(
    private readonly peerings: PeeringService,
    @Inject(COLLABORATORS) private readonly collaborators: CatalogApiCollaborators,
    private readonly reads: Reads,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  @Serves('GET /v1/peerings')
  list(call: Call): Answering | Promise<Answering> {
    const filter = RowFilter.of(call.query.get('filter'), peeringRecord, call.hasTenants);
    return this.serve(call, (tables) => {
      const { index, watch: own, value } = peeringsIn(tables);
      const { partition } = call.tenant;
      const watch = [...own, ...exportWatches(tables, partition)];
      const services = wildcardServices(tables, partition);
      const rows = value
        .filter(({ name }) => partitionOfName(name) === partition)
        .map((row) => this.toJson(tables, row, services, call.hasTenants));
      const listed = (kept: readonly object[]) => ({ kind: 'json', value: kept }) as const;
      if (!filter) return { index, watch, content: listed(rows) };
      return {
        index,
        watch,
        content: {
          kind: 'deferred',
          make: (run) =>
            chain(
              filter.select(rows, (row) => row, run),
              listed,
            ),
        },
      };
    });
  }

  @Serves('GET /v1/peering/{name}')
  read(call: Call): Answering | Promise<Answering> {
    const name = call.requiredTail('Must specify a name to fetch.');
    return this.serve(
      call,
      (tables) => {
        const row = tables.entries.named(PEERING, call.qualifyNode(name));
        if (!row) throw notFound(`Peering not found for ${JSON.stringify(name)}`);
        const { index, watch } = peeringsIn(tables);
        const value = this.toJson(tables, row, wildcardServices(tables, call.tenant.partition), call.hasTenants);
        return {
          index,
          watch: [...watch, ...exportWatches(tables, call.tenant.partition)],
          content: { kind: 'json', value },
        };
      },
      'kv',
    );
  }

  @Serves('DELETE /v1/peering/{name}')
  async delete(call: Call): Promise<Reply> {
    this.requireEnabled();
    const name = call.qualifyNode(call.requiredTail('Must specify a name to fetch.'));
    await this.peerings.delete(call.caller, name, call.query.get('id'));
    return empty(200);
  }

  @Serves('POST /v1/peering/token')
  async token(call: Call): Promise<Reply> {
    const { PeerName, Partition, Meta, ServerExternalAddresses } = await this.given(call, tokenRequest);
    if (PeerName === '') throw badRequest('PeerName is required in the payload when generating a new peering token.');
    const name = storedName(call, PeerName, Partition);
    const addresses = ServerExternalAddresses ?? [];
    return json({ PeeringToken: await this.peerings.generateToken(call.caller, name, Meta, addresses) });
  }

  @Serves('POST /v1/peering/establish')
  async establish(call: Call): Promise<Reply> {
    const { PeerName, PeeringToken, Partition, Meta } = await this.given(call, establishRequest);
    const problem = (field: string): Error =>
      badRequest(`${field} is required in the payload when establishing a peering.`);
    if (PeerName === '') throw problem('PeerName');
    if (PeeringToken === '') throw problem('PeeringToken');
    await this.peerings.establish(call.caller, storedName(call, PeerName, Partition), PeeringToken, Meta);
    return json({});
  }

  @Serves('GET /v1/internal/ui/exported-services')
  exportedServices(call: Call): Answering | Promise<Answering> {
    const peer = call.query.get('peer');
    const evaluate: ReadSpec['evaluate'] = (tables, { authorizer }) => {
      if (peer === '') throw serverError('must provide PeerName');
      const peering = peeringNamed(tables, call.qualifyNode(peer));
      const exported = async (run: QueryRun): Promise<readonly StoredName[]> =>
        peering ? exportsTo(peering.Name, frozenTables(tables), run) : [];
      return {
        index: Math.max(entriesIndex(tables), latestEntryIndex(tables, [PEERING]), maxIndex(tables, 'services')),
        watch: [...ENTRY_WATCHES, `entries/${PEERING}`, 'services'],
        content: {
          kind: 'deferred',
          make: async (run) => {
            const isShown = (name: StoredName): boolean =>
              isInTenant(call.tenant, name) &&
              (may(authorizer, toWrite.mesh(call.qualifyNode(''))) || may(authorizer, toRead.service(name)));
            const names = (await exported(run)).filter(isShown);
            return { kind: 'json', value: names.map((name) => summaryJson(new ServiceSummary(name), call.hasTenants)) };
          },
        },
      };
    };
    return this.reads.serve(call, {
      topics: EXPORT_TOPICS,
      access: FILTERED,
      family: 'session',
      crossesTenants: true,
      evaluate,
    });
  }

  private toJson(tables: ReadTables, row: EntryRow, services: readonly StoredName[], hasTenants: boolean): object {
    const peering = peeringOf(row);
    const { Name, stream } = peering;
    const status = stream
      ? peerStatus(tables, peering, this.collaborators.peerStreams?.heardMsOf(peering.ID))
      : NO_STREAM;
    return peeringRecord.print(shownPeering(row, status, namedExports(tables, Name, services), hasTenants), hasTenants);
  }

  private serve(
    call: Call,
    evaluate: ReadSpec['evaluate'],
    family: ReadSpec['family'] = 'session',
  ): Answering | Promise<Answering> {
    this.requireEnabled();
    // Answers are cached until a row changes, but show how the connections are, too.
    const variant = String(this.collaborators.peerStreams?.revision ?? 0);
    return this.reads.serve(call, {
      topics: TOPICS,
      access: needs(toRead.peering(call.qualifyNode(''))),
      crossesTenants: true,
      family,
      variant,
      evaluate,
    });
  }

  private requireEnabled(): void {
    if (!this.options.peering.isEnabled) throw serverError('peering must be enabled to use this endpoint');
  }

  private async given<T>(call: Call, type: Type<T>): Promise<T> {
    this.requireEnabled();
    return decodeBytes(call, await call.body(), type, true, 'Body decoding failed: ');
  }
}

/** A peering also shows the services that its peer exports. */
function peeringsIn(tables: ReadTables): ReturnType<typeof entries> {
  const [own, offered] = [entries(tables, PEERING), entries(tables, PEER_EXPORTS)];
  return { ...own, index: Math.max(own.index, offered.index), watch: [...own.watch, ...offered.watch] };
}

function storedName(call: Call, peer: string, partition: string): StoredName {
  if (!call.hasTenants && !['', 'default'].includes(partition.toLowerCase())) throw serverError(PARTITIONS);
  return call.qualifyNode(peer, call.tenantWith({ partition }));
}
