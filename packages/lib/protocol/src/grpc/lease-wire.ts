import { invalidArgument } from '../api/api-error';
import { type CheckDefinition, type LeaseRegistration, leasedCheckKind, EMPTY_CHECK_DEFINITION } from '@tribune/model';
import type { Local } from '@tribune/tenancy';
import type { LeasedInstance } from '../api/lease';
import type { LeaseProto, Received, Sent } from './messages';
import { safeFromWire } from './wire-fields';

const mapFromWire = <T>(map: Record<string, T>): Readonly<Record<string, T>> | null =>
  Object.keys(map).length === 0 ? null : map;

export function registrationFromWire(wire: Received<LeaseProto['Registration']> | null): Local<LeaseRegistration> {
  if (!wire) throw invalidArgument('registration', 'is missing');
  const { service, id, address, port, ports, tags, locality } = wire;
  return {
    service: {
      ...{ service, id, address, port, tags, locality, kind: '', socketPath: '' },
      ports:
        ports.length === 0 ? null : ports.map((one) => ({ name: one.name, port: one.port, isDefault: one.default })),
      meta: mapFromWire(wire.meta),
      taggedAddresses: mapFromWire(wire.taggedAddresses),
      weights: wire.weights ?? { passing: 1, warning: 1 },
      ...{ enableTagOverride: false, proxy: null, connectNative: false },
    },
    checks: wire.checks.map(checkFromWire),
    ...(wire.ttlMs > 0 && { ttlMs: wire.ttlMs }),
    ...(wire.lease !== '' && { lease: wire.lease }),
  };
}

export function registrationToWire({
  service,
  checks,
  ttlMs = 0,
  lease = '',
}: Local<LeaseRegistration>): Sent<LeaseProto['Registration']> {
  const { id, address, port, weights } = service;
  return {
    ...{ service: service.service, id, address, port, weights, ttlMs, lease },
    ports: (service.ports ?? []).map((one) => ({ name: one.name, port: one.port, default: one.isDefault })),
    tags: service.tags ?? [],
    meta: { ...service.meta },
    taggedAddresses: { ...service.taggedAddresses },
    locality: service.locality ?? null,
    checks: checks.map(checkToWire),
  };
}

function checkFromWire(wire: Received<LeaseProto['Check']>): Local<CheckDefinition> {
  const { name, http = '', tcp = '', udp = '', grpc = '', h2ping = '', tls } = wire;
  const { tlsSkipVerify, tlsServerName, status, successBeforePassing, failuresBeforeCritical } = wire;
  return {
    ...EMPTY_CHECK_DEFINITION,
    ...{ checkId: wire.id, name, http, tcp, udp, grpc, h2ping, tlsSkipVerify, tlsServerName, status },
    ...{ successBeforePassing, failuresBeforeCritical, failuresBeforeWarning: failuresBeforeCritical },
    ...{ tcpUseTls: tls, grpcUseTls: tls, h2pingUseTls: tls },
    intervalNs: wire.intervalMs * 1e6,
    timeoutNs: wire.timeoutMs * 1e6,
    expectedStatus: wire.expectedStatus || undefined,
    expectedBody: wire.expectedBody || undefined,
    startPeriodNs: wire.startPeriodMs * 1e6 || undefined,
  };
}

/** Only what a leased instance can have: the servers refuse the others anyway. */
function checkToWire(check: Local<CheckDefinition>): Sent<LeaseProto['Check']> {
  const kind = leasedCheckKind(check);
  if (!kind) throw invalidArgument('checks', 'must be HTTP, TCP, UDP, GRPC or H2PING checks');
  const { checkId, name, tlsSkipVerify, tlsServerName, status, successBeforePassing, failuresBeforeCritical } = check;
  return {
    ...{ id: checkId, name, tlsSkipVerify, tlsServerName, status, successBeforePassing, failuresBeforeCritical },
    [kind]: check[kind],
    intervalMs: check.intervalNs / 1e6,
    timeoutMs: check.timeoutNs / 1e6,
    expectedStatus: check.expectedStatus ?? '',
    expectedBody: check.expectedBody ?? '',
    startPeriodMs: (check.startPeriodNs ?? 0) / 1e6,
    tls: { http: false, udp: false, tcp: check.tcpUseTls, grpc: check.grpcUseTls, h2ping: check.h2pingUseTls }[kind],
  };
}

export function instanceToWire({
  instance,
  lease,
  ttlMs,
  address,
  revision,
  maintenanceReason,
  modifyIndex,
}: LeasedInstance): Sent<LeaseProto['Instance']> {
  return { id: instance, lease, ttlMs, address, revision, maintenanceReason, modifyIndex };
}

export function instanceFromWire({
  id,
  lease,
  ttlMs,
  address,
  maintenanceReason,
  ...wire
}: Received<LeaseProto['Instance']>): LeasedInstance {
  const revision = safeFromWire(wire.revision ?? '0', 'revision');
  const modifyIndex = safeFromWire(wire.modifyIndex ?? '0', 'modify_index');
  return {
    instance: id,
    lease,
    ttlMs,
    address,
    ...(revision > 0 && { revision }),
    ...(maintenanceReason !== undefined && { maintenanceReason }),
    ...(modifyIndex > 0 && { modifyIndex }),
  };
}
