import { Controller, Inject } from '@nestjs/common';
import { toWrite } from '@tribune/acl';
import { decideConnection, intentionText, isUsableIn, type ConnectionDecision } from '@tribune/config-entry';
import {
  entriesIndex,
  ENTRY_TOPICS,
  ENTRY_WATCHES,
  externalIn,
  INTENTION_TOPICS,
  StoredEntries,
} from '@tribune/config-entry/stored-entries';
import { authorizeRequest } from '@tribune/http-api';
import { badRequest } from '@tribune/platform/http-error';
import { identifiedService, partitionOfName } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import { localName, type StoredName } from '@tribune/tenancy';
import { MeshDefault, type AskedDefault } from '../../mesh-default';
import type { Evaluated } from '../../answers/content';
import { needs } from '../../answers/read-access';
import { Reads } from '../../answers/reads';
import type { Call } from '../../call';
import type { Answering } from '../../reply';
import { Serves } from '../../route';
import { decodeBody } from '../../decode-body';
import type { CatalogApiOptions } from '../../../wiring/options';
import { OPTIONS } from '../../../wiring/tokens';
import { localTenant } from '../../local-tenant';
import { connectDisabled } from './connect-disabled';

interface Connection {
  readonly source: StoredName;
  readonly destination: StoredName;
  readonly byDefault: AskedDefault;
}

const NOT_EXPORTED = { Authorized: false, Reason: 'The service is not exported to the partition of the client' };

/** Proxies without Envoy ask here whether to accept a connection. */
@Controller()
export class AuthorizeController {
  constructor(
    private readonly reads: Reads,
    private readonly meshDefault: MeshDefault,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  @Serves('POST /v1/agent/connect/authorize')
  async authorize(call: Call): Promise<Answering> {
    const { bodyBytesMax } = this.options.limits;
    const { Target, ClientCertURI, Namespace, Partition } = await decodeBody(call, authorizeRequest, {
      bytesMax: bodyBytesMax,
      isStrict: true,
    });
    if (Target === '') throw badRequest('Target service must be specified');
    const destination = call.qualify(
      Target,
      localTenant(call, this.options, { namespace: Namespace, partition: Partition }),
    );
    const client = identifiedService(ClientCertURI);
    const source = client && !call.hasTenants ? call.qualify(localName(client)) : client;
    if (source === undefined) throw badRequest('ClientCertURI not a valid Connect identifier');
    if (source === '') throw badRequest('ClientCertURI not a valid Service identifier');
    if (this.options.server && !this.options.connect) throw connectDisabled();
    const byDefault = this.meshDefault.for(call);
    const connection: Connection = { source, destination, byDefault };
    return this.reads.serve(call, {
      // Only a server has the exports that another partition needs.
      topics: partitionOfName(source) === partitionOfName(destination) ? INTENTION_TOPICS : ENTRY_TOPICS,
      access: needs(toWrite.service(destination)),
      family: 'plain',
      cacheable: true,
      alwaysCached: true,
      // Until a server has announced its policy, this agent does not know whether its own is the same.
      needsServerSettings: (tables) =>
        !this.meshDefault.announced && !this.decide(new StoredEntries(tables), connection).intention,
      variant: JSON.stringify([source, destination, byDefault.variant]),
      evaluate: (tables) => this.evaluate(tables, connection),
    });
  }

  private evaluate(tables: ReadTables, connection: Connection): Evaluated {
    const entries = new StoredEntries(tables);
    const { isAllowed, intention } = this.decide(entries, connection);
    const level = intention?.Permissions?.length ? 'L7' : 'L4';
    const Reason = intention ? `Matched ${level} intention: ${intentionText(intention)}` : this.defaultReason;
    const isExported = isUsableIn(entries, connection.destination, partitionOfName(connection.source));
    const content = { kind: 'json', value: isExported ? { Authorized: isAllowed, Reason } : NOT_EXPORTED } as const;
    return { index: entriesIndex(tables), watch: ENTRY_WATCHES, content };
  }

  private decide(entries: StoredEntries, { byDefault, ...connection }: Connection): ConnectionDecision {
    return decideConnection(entries.intentionsTo(connection.destination), connection, {
      ...externalIn(entries),
      isAllowedByDefault: byDefault.isAllowed(),
    });
  }

  private get defaultReason(): string {
    const policy = this.options.defaultIntentionPolicy ?? this.meshDefault.announced ?? 'acl';
    return policy === 'acl' ? 'Default behavior configured by ACLs' : 'Default intention policy';
  }
}
