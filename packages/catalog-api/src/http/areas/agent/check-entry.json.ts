import { aggregatedCheckRecord, checkRecord } from '@tribune/http-api';
import type { HealthCheck } from '@tribune/model';
import { EMPTY_DEFINITION } from '@tribune/model/watched-value';

/** What the agent does not know of its checks. */
const UNKNOWN = { definition: {}, createIndex: 0, modifyIndex: 0 };

/** One entry of `/v1/agent/checks`. */
export const checkEntryJson = (check: HealthCheck, hasTenants: boolean): object =>
  checkRecord.print({ ...check, ...UNKNOWN }, hasTenants);

/** The same check inside `/v1/agent/health/service/…`, where Consul uses its client library's type with zero values. */
export const aggregatedCheckJson = (check: HealthCheck, hasTenants: boolean): object =>
  aggregatedCheckRecord.print(
    {
      ...check,
      ...UNKNOWN,
      serviceTags: check.serviceTags?.length ? check.serviceTags : null,
      type: '',
      definition: EMPTY_DEFINITION,
    },
    hasTenants,
  );
