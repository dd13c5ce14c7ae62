import { Controller, Inject } from '@nestjs/common';
import { canReadPartition, denied, toRead } from '@tribune/acl';
import { partitionRecord, quoteGo } from '@tribune/http-api';
import { chain } from '@tribune/pipeline';
import { badRequest } from '@tribune/platform/http-error';
import { partitionNames } from '@tribune/state-store';
import { FILTERED, type Evaluate } from '../../answers/read-access';
import { Reads } from '../../answers/reads';
import type { Call } from '../../call';
import { decodeBody } from '../../decode-body';
import type { CatalogApiOptions } from '../../../wiring/options';
import { empty, json, type Answering, type Reply } from '../../reply';
import { Serves } from '../../route';
import { OPTIONS } from '../../../wiring/tokens';
import { requestedName } from './tenant-name';
import { TENANT_TOPICS, tenantResponse } from './tenant-reads';
import { TenantWrites } from './tenant-writes';
import { partitionJson } from './tenant.json';

@Controller()
export class PartitionController {
  constructor(
    private readonly reads: Reads,
    private readonly writes: TenantWrites,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  @Serves('GET /v1/partitions')
  list(call: Call): Answering | Promise<Answering> {
    return this.serve(call, (tables, grant) => {
      const readable = partitionNames(tables).filter((name) => canReadPartition(grant, name));
      return tenantResponse(
        tables,
        readable.map((name) => partitionJson(tables, name)),
      );
    });
  }

  @Serves('GET /v1/partition/{name}')
  read(call: Call): Answering | Promise<Answering> {
    const name = requestedName(call, 'Partition');
    return this.serve(call, (tables, grant) => {
      if (!canReadPartition(grant, name)) throw denied(grant, toRead.operator());
      return tenantResponse(tables, partitionJson(tables, name), `Partition not found for ${quoteGo(name)}`);
    });
  }

  @Serves('PUT /v1/partition', 'PUT /v1/partition/{name}')
  async write(call: Call): Promise<Reply> {
    const given = await decodeBody(call, partitionRecord, {
      bytesMax: this.options.limits.bodyBytesMax,
      isStrict: true,
    });
    const name = requestedName(call, 'Partition', given.Name);
    if (!/^[a-z]/.test(name)) throw badRequest(`Invalid partition ${quoteGo(name)}: it must begin with a letter`);
    const value = { Description: given.Description || undefined, DisableGossip: given.DisableGossip || undefined };
    await this.writes.storePartition(call.caller, name, value);
    return json(await this.writes.read((tables) => partitionJson(tables, name)));
  }

  @Serves('DELETE /v1/partition/{name}')
  async delete(call: Call): Promise<Reply> {
    await this.writes.deletePartition(call.caller, requestedName(call, 'Partition'));
    return empty(200);
  }

  /** A token reads its own partition without any rule, so tokens with equal rules cannot share a response. */
  private serve(call: Call, evaluate: Evaluate): Answering | Promise<Answering> {
    return chain(call.caller.grant(), ({ accessor }) =>
      this.reads.serve(call, {
        topics: TENANT_TOPICS,
        access: FILTERED,
        family: 'session',
        evaluate,
        variant: accessor,
      }),
    );
  }
}
