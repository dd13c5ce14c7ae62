import { Controller, Inject } from '@nestjs/common';
import { encodeJson, writeIndented } from '@tribune/http-api';
import { TO_SERVER, unlessForwarded } from '@tribune/pipeline';
import { badRequest, ERROR_CODE_HEADER, HttpError } from '@tribune/platform/http-error';
import { KV_TXN_OPERATIONS_MAX } from '@tribune/protocol';
import { Fence, type Permits } from '@tribune/replica';
import type { TxnResult } from '@tribune/state-store';
import { encodeRows, type Frame } from '../../answers/content';
import { readOptions } from '../../read-options';
import { FRESH, queryMetaJson } from '../../answers/reads';
import type { Call } from '../../call';
import { bytes, json, type Answering, type Reply } from '../../reply';
import { Serves } from '../../route';
import { decodeBytes } from '../../decode-body';
import type { CatalogApiOptions } from '../../../wiring/options';
import { QueryRun, type QueryResources } from '../../../core/queries/query-run';
import { OPTIONS, PERMITS, QUERY_RESOURCES } from '../../../wiring/tokens';
import { keyProblem, txnBytesMax } from '../../../core/kv/key-rules';
import { BULK_KEYS_MAX } from '../kv/bulk-limits';
import { bulkBytesMax, checkBulk, isBulk } from './bulk-request';
import { operationCodeOf } from '../kv/operation-code';
import type { WholeOutcome } from '../../../core/kv/txn-results';
import { namesTenant, qualifiedOperation, storedOperation } from './txn-tenants';
import { asLasting, errorJson, operationsOf, resultJson, txnRequest, writes, type TxnRequest } from './txn.json';
import { TxnService } from './txn.service';

/** A body without such a verb goes to a server unparsed. A server can handle any transaction, so a miss does no harm. */
const MAY_WRITE = /"(?:set|cas|lock|unlock|delete[a-z-]*)"/;
const SIZE_HELP = 'See https://developer.hashicorp.com/docs/agent/config/config-files#txn_max_req_len.';

@Controller()
export class TxnController {
  constructor(
    private readonly txn: TxnService,
    private readonly fence: Fence,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    @Inject(QUERY_RESOURCES) private readonly resources: QueryResources,
    @Inject(PERMITS) private readonly permits: Permits | null,
  ) {}

  @Serves('PUT /v1/txn')
  async run(call: Call): Promise<Answering> {
    const { consistency } = readOptions(call, 0);
    const body = await this.bodyOf(call);
    // With ACLs, a client agent lacks the rows. It only proposes transactions that write.
    const lacksRows = this.permits !== null && !this.permits.areUnrestricted;
    if (lacksRows && !MAY_WRITE.test(body.toString('latin1'))) return TO_SERVER;
    const request = this.requestIn(body, call);
    const isReadOnly = !request.some(writes);
    const isStale = consistency === 'stale';
    if (!call.hasTenants && namesTenant(call, request)) {
      await call.confirmTenancy();
      if (call.hasTenants && this.permits) return TO_SERVER;
    }
    // With tenants, the stored ID of a check depends on the catalog.
    const needsCatalog = call.hasTenants && request.some((operation) => operation?.Check);
    if ((isReadOnly && lacksRows) || (needsCatalog && this.permits)) return TO_SERVER;
    const { operations: given, tenants, errors } = operationsOf(request, this.options.datacenter, call.hasTenants);
    const operations = call.hasTenants
      ? await Promise.all(given.map((operation, at) => storedOperation(call, this.fence, operation, tenants[at]!)))
      : given.map((operation) => qualifiedOperation(call, call.tenant, operation));
    const run = QueryRun.of(this.resources, call);
    const respond = async (outcome: WholeOutcome): Promise<Answering> =>
      (await this.lacksTenant(call, outcome)) ? TO_SERVER : replyOf(outcome, isReadOnly, call, run);
    if (errors.length > 0) return respond({ kind: 'txn', results: [], errors });
    if (isBulk(call) && operations.length > 0) {
      checkBulk(operations);
      return respond(await this.txn.writeWithoutResults(operations, call.caller));
    }
    if (isReadOnly) return unlessForwarded(this.txn.read(operations, isStale, run, call), respond);
    return this.txn.write(call.query.has('lasting') ? operations.map(asLasting) : operations, call.caller, respond);
  }

  /** A client agent that has missed the switch for tenants proposes a tenant's keys as those of the default one, which is denied. */
  private async lacksTenant(call: Call, { errors }: WholeOutcome): Promise<boolean> {
    if (!this.permits || call.hasTenants || !errors.some(({ what }) => what.startsWith('Permission denied')))
      return false;
    await call.confirmTenancy();
    return call.hasTenants;
  }

  private async bodyOf(call: Call): Promise<Buffer> {
    const bytesMax = Math.max(txnBytesMax(call.keyLimits), isBulk(call) ? await bulkBytesMax(call) : 0);
    return call.body(
      bytesMax,
      (size) => `Request body(${size} bytes) too large, max size: ${bytesMax} bytes. ${SIZE_HELP}`,
    );
  }

  private requestIn(body: Buffer, call: Call): TxnRequest {
    const { kvMaxValueSize } = call.keyLimits;
    const request = decodeBytes(call, body, txnRequest, true, 'Failed to parse body: ') ?? [];
    const countMax = isBulk(call) ? BULK_KEYS_MAX : KV_TXN_OPERATIONS_MAX;
    if (request.length > countMax)
      throw new HttpError(413, `Transaction contains too many operations (${request.length} > ${countMax})`);
    for (const op of request) {
      if (!op?.KV) continue;
      const problem = keyProblem(op.KV.Verb, op.KV.Key, call.keyLimits);
      if (problem !== undefined) throw badRequest(`Invalid key in transaction: ${problem}`);
      this.checkValueSize(op.KV.Key, op.KV.Value?.length ?? 0, kvMaxValueSize);
    }
    return request;
  }

  private checkValueSize(key: string, bytes: number, kvMaxValueSize: number): void {
    if (bytes <= kvMaxValueSize) return;
    throw new HttpError(413, `Value for key ${JSON.stringify(key)} is too large (${bytes} > ${kvMaxValueSize} bytes)`);
  }
}

const READ_HEADERS = ['X-Consul-Knownleader', 'true', 'X-Consul-Lastcontact', '0'];

async function replyOf(
  { results, errors }: WholeOutcome,
  isReadOnly: boolean,
  { layout, hasTenants }: Call,
  run: QueryRun,
): Promise<Reply> {
  const hasFailed = errors.length > 0;
  const common = isReadOnly ? READ_HEADERS : [];
  const codes = errors.slice(0, KV_TXN_OPERATIONS_MAX).map(operationCodeOf);
  const headers = hasFailed ? [...common, ERROR_CODE_HEADER, codes.join(',')] : common;
  const rest = {
    Errors: hasFailed ? errors.map((error) => errorJson(error, hasTenants)) : null,
    ...(isReadOnly ? queryMetaJson(1, FRESH, '') : {}),
  };
  if (results.length === 0) return json({ Results: hasFailed ? null : [], ...rest }, headers, hasFailed ? 409 : 200);
  const isIndented = layout !== 'compact';
  // A result can have many thousand rows, so they are encoded in time slices.
  const encode = (result: TxnResult): string =>
    isIndented
      ? writeIndented(resultJson(result, hasTenants), '\n        ')
      : encodeJson(resultJson(result, hasTenants));
  const end = encodeJson(rest, layout).slice(1);
  const frame: Frame = isIndented
    ? ['{\n    "Results": [\n        ', ',\n        ', `\n    ],${end}`]
    : ['{"Results":[', ',', `],${end}`];
  return bytes('application/json', await encodeRows(results, encode, frame, run), headers);
}
