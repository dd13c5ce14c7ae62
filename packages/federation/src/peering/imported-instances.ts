import { decodeJson, importedHealthRecord, list } from '@tribune/http-api';
import type { CheckServiceNode } from '@tribune/model';
import { healthOf } from '@tribune/state-store';

const rows = list(importedHealthRecord);
const UNINDEXED = { createIndex: 0, modifyIndex: 0 };

/** From the answer of `/v1/health/service/`. Indexes and datacenters of another cluster mean nothing in this one. */
export const instancesIn = (json: string): readonly CheckServiceNode[] =>
  (decodeJson(json, rows, false) ?? []).map((row) =>
    healthOf({ ...row, node: { ...row.node, datacenter: '' } }, UNINDEXED),
  );
