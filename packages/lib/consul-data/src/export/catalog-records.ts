import * as api from '@tribune/http-api';
import { FEDERATION_STATE, hasOwnCheckFields, type FederationState, type Node } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import { formOf } from '../forms/described';
import { float, floats, integers, list, structure, text, texts, time } from '../forms/form';
import { checkRecord, healthRecord, instanceRecord, nodeRecord } from '../forms/record-forms';
import { RECORD } from '../state/consul-rows';
import { raftIndexOf, recordOf, type Exported } from './snapshot-record';

const registration = formOf(api.registerRequest);

const coordinates = list(
  structure({
    ...texts('Node', 'Segment'),
    Coord: structure({ Vec: list(float), ...floats('Error', 'Adjustment', 'Height') }),
  }),
);

/** Consul writes a node first, then again with each of its services and checks. */
function* registrationsOf(node: Node, { services, checks }: ReadTables): Generator<Exported> {
  const request = { ...nodeRecord(node), NodeMeta: node.meta };
  yield recordOf(RECORD.register, registration, request);
  for (const service of services.onNode(node.node)) {
    yield recordOf(RECORD.register, registration, { ...request, Service: instanceRecord(service) });
    if (service.lease) yield { what: 'leases (their instances stay until they are deregistered)', name: service.id };
  }
  for (const check of checks.onNode(node.node)) {
    yield recordOf(RECORD.register, registration, { ...request, Check: checkRecord(check) });
    if (hasOwnCheckFields(check.definition))
      yield { what: 'the expectations, start periods and thresholds of checks', name: check.checkId };
  }
}

export function* catalogRecords(tables: ReadTables): Generator<Exported> {
  for (const node of tables.nodes.rows()) yield* registrationsOf(node, tables);
  for (const { node, segment, vec, error, adjustment, height } of tables.coordinates.rows()) {
    const Coord = { Vec: vec, Error: error, Adjustment: adjustment, Height: height };
    yield recordOf(RECORD.coordinates, coordinates, [{ Node: node, Segment: segment, Coord }]);
  }
}

const FEDERATION_RECORD = 30;

const federationRequest = structure({
  Op: text,
  State: structure({
    Datacenter: text,
    MeshGateways: list(
      structure({
        Node: formOf(api.nodeRecord),
        Service: formOf(api.instanceRecord),
        Checks: list(formOf(api.checkRecord)),
      }),
    ),
    UpdatedAt: time,
    ...integers('CreateIndex', 'ModifyIndex'),
  }),
});

/** Datacenters that are connected only by mesh gateways find each other through these records. */
export function* federationRecords({ entries }: ReadTables): Generator<Exported> {
  for (const row of entries.ofKind(FEDERATION_STATE)) {
    const { datacenter, gateways, updatedAt } = JSON.parse(row.value) as FederationState;
    const state = { Datacenter: datacenter, MeshGateways: gateways.map(healthRecord), UpdatedAt: updatedAt };
    yield recordOf(FEDERATION_RECORD, federationRequest, { Op: 'upsert', State: { ...state, ...raftIndexOf(row) } });
  }
}
