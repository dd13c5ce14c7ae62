import { decodeJson, importedHealthRecord, list } from '@tribune/http-api';
import { indexedCheck, indexedNode, indexedService, type CheckServiceNode } from '@tribune/model';
import { checkOf, completeInstance, instanceOf, nodeOf } from '@tribune/state-store';
import { inDefaultTenant } from '@tribune/tenancy';

const rows = list(importedHealthRecord);
const UNINDEXED = { createIndex: 0, modifyIndex: 0 };

/** From the answer of `/v1/health/service/`. Indexes and datacenters of another cluster mean nothing in this one. */
export const instancesIn = (json: string): readonly CheckServiceNode[] =>
  (decodeJson(json, rows, false) ?? []).map(({ node, service, checks }) => ({
    node: indexedNode(inDefaultTenant({ ...nodeOf(node, ''), datacenter: '' }), UNINDEXED),
    service: indexedService(
      inDefaultTenant({
        ...completeInstance(instanceOf(service)),
        node: node.node,
        isProtected: service.isProtected || undefined,
      }),
      UNINDEXED,
    ),
    checks: (checks ?? []).map((check) => indexedCheck(inDefaultTenant(checkOf(check, node.node)), UNINDEXED)),
  }));
