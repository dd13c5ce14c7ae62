import { schema } from '../description/json-schema';
import { serviceHealthRecord } from '../records/health';
import { json, operations } from '../description/operation';
import { fingerprintsRequest, keyRuleRequest } from '../requests/replication';

const federationState = schema.object({
  Datacenter: schema.string,
  MeshGateways: schema.list(serviceHealthRecord.printedSchema()),
  UpdatedAt: schema.string,
  PrimaryModifyIndex: schema.integer,
  CreateIndex: schema.integer,
  ModifyIndex: schema.integer,
});

const COMMON = { limitedAs: 'Internal' } as const;

export const replication = operations(COMMON, {
  'GET /v1/internal/replication': {
    summary: 'The replication lag behind each source datacenter',
    needs: ['operator:read'],
    query: ['dc'],
    answer: json(
      schema.list(
        schema.object({
          Type: schema.string,
          Source: schema.string,
          LastSuccess: schema.nullable(schema.string),
          LastError: schema.nullable(schema.string),
          LastErrorMessage: schema.string,
          Paused: schema.boolean,
        }),
      ),
    ),
  },
  'PUT /v1/operator/replication/resume/{datacenter}': {
    hasHistory: false,
    tenancy: 'none',
    summary: 'Resumes replication that has paused because it would lose data. False if it is not paused',
    needs: ['acl:write'],
    query: ['dc'],
    answer: json(schema.boolean),
  },
  'POST /v1/internal/acl/compare': {
    hasHistory: false,
    tenancy: 'none',
    summary: 'Tells a secondary whether each of at most 1,024 copies is `current`, `changed` or `missing` here',
    query: ['dc'],
    body: json(fingerprintsRequest.schema()),
    answer: json(schema.list(schema.string)),
  },
  'GET /v1/internal/federation-states': {
    atAgent: 'withoutAcls',
    acceptsDefaultTenant: true,
    summary: 'Where the mesh gateways of all datacenters are, and since when that is known',
    needs: ['operator:read'],
    query: ['dc', 'index', 'wait'],
    answer: json(schema.list(federationState)),
  },
  'GET /v1/internal/federation-state/{datacenter}': {
    atAgent: 'withoutAcls',
    acceptsDefaultTenant: true,
    summary: 'The same for one datacenter',
    needs: ['operator:read'],
    query: ['dc', 'index', 'wait'],
    answer: json(schema.object({ State: federationState })),
  },
  'GET /v1/internal/federation-states/mesh-gateways': {
    atAgent: 'withoutAcls',
    acceptsDefaultTenant: true,
    summary: 'The mesh gateways by datacenter: all with `operator:read`, otherwise those that the token may read',
    needs: 'varies',
    query: ['dc', 'index', 'wait'],
    answer: json(schema.map(schema.list(serviceHealthRecord.printedSchema()))),
  },
  'PUT /v1/internal/replication/kv': {
    summary: 'Replicates keys from another datacenter once, or lists what would be written',
    needs: 'varies',
    query: ['dc'],
    body: json(keyRuleRequest.schema()),
    answer: json(
      schema.object({
        Count: schema.integer,
        Changes: schema.list(schema.object({ Datacenter: schema.string, Key: schema.string, Action: schema.string })),
      }),
    ),
  },
});
