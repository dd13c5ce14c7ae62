import { enforce, may, toRead } from '@tribune/acl';
import {
  Decisions,
  entryOf,
  isSameName,
  KIND_NAMES,
  matchIntentions,
  serviceDefaults,
  serviceIntentions,
  terminatingGateway,
  type ServiceDefaults,
  type ServiceIntentions,
  type TerminatingGateway,
} from '@tribune/config-entry';
import { healthRecord } from '@tribune/consul-data/forms';
import { VIRTUAL_ADDRESS, type CheckServiceNode } from '@tribune/model';
import { latestEntryIndex, serviceHealth, type Indexed, type ReadTables } from '@tribune/state-store';
import { inDefaultTenant, type StoredName } from '@tribune/tenancy';
import { indexedCheckServiceNodes, indexedServiceList, serviceSpecificRequest } from '../structures/catalog';
import { entriesOfKind } from './local-state';
import { method, type Method, type Methods } from './method';

const KINDS = [...KIND_NAMES, VIRTUAL_ADDRESS];
const WATCHES = KINDS.map((kind) => `entries/${kind}`);

/** Whether something outside of the mesh has this name. */
const isDestination = ({ entries }: ReadTables, name: StoredName): boolean => {
  const row = entries.named(serviceDefaults.kind, name);
  return row !== undefined && Boolean((entryOf(row) as ServiceDefaults).Destination);
};

/** What the intentions let a service connect to: its transparent proxy needs a listener for each. */
function upstreamsOf(
  tables: ReadTables,
  service: string,
  isAllowedByDefault: boolean,
  wantsDestinations: boolean,
): Indexed<readonly StoredName[]> {
  const { entries } = tables;
  const stored = entries
    .ofKind(serviceIntentions.kind)
    .map((row) => ({ ...row, entry: entryOf(row) as ServiceIntentions }));
  const isExternal = (name: StoredName): boolean => isDestination(tables, name);
  const intentions = matchIntentions(
    stored,
    'source',
    inDefaultTenant(service),
    wantsDestinations ? {} : { isExternal },
  );
  const decisions = new Decisions(intentions, 'destination', isAllowedByDefault);
  const candidates = wantsDestinations
    ? entriesOfKind(tables, serviceDefaults.kind).map(({ name }) => name)
    : entriesOfKind(tables, VIRTUAL_ADDRESS).map(({ name }) => name);
  return {
    index: Math.max(1, latestEntryIndex(tables, KINDS)),
    watch: WATCHES,
    value: candidates.filter(
      (name) => name !== service && decisions.mayConnect(name) && isExternal(name) === wantsDestinations,
    ),
  };
}

const upstreams = (isAllowedByDefault: boolean, wantsDestinations: boolean): Method =>
  method(serviceSpecificRequest, indexedServiceList, async (request, { state, signal }) => {
    const { value: visible, ...meta } = await state.read(request, signal, (tables, { authorizer }) => {
      const all = upstreamsOf(tables, request.ServiceName, isAllowedByDefault, wantsDestinations);
      return { ...all, value: all.value.filter((name) => may(authorizer, toRead.service(name))) };
    });
    return { Services: visible.map((name) => ({ Name: name })), ...meta };
  });

/** The instances of the gateways through which the mesh reaches something outside of it. */
function gatewaysTo(tables: ReadTables, service: string): Indexed<readonly CheckServiceNode[]> {
  const gateways = entriesOfKind(tables, terminatingGateway.kind)
    .map((row) => entryOf(row) as TerminatingGateway)
    .filter(({ Services }) => Services?.some(({ Name }) => Name === '*' || isSameName(Name, service)))
    .map(({ Name }) => serviceHealth(tables, Name));
  const indexes = [latestEntryIndex(tables, [terminatingGateway.kind]), ...gateways.map(({ index }) => index)];
  return {
    index: Math.max(1, ...indexes),
    watch: [`entries/${terminatingGateway.kind}`, ...gateways.flatMap(({ watch }) => watch)],
    value: gateways.flatMap(({ value }) => value),
  };
}

export const topologyMethods = (isAllowedByDefault: boolean): Methods => ({
  'Internal.IntentionUpstreams': upstreams(isAllowedByDefault, false),
  'Internal.IntentionUpstreamsDestination': upstreams(isAllowedByDefault, true),
  'Internal.ServiceGateways': method(serviceSpecificRequest, indexedCheckServiceNodes, async (request, call) => {
    const { state, signal } = call;
    const { value, ...meta } = await state.read(request, signal, (tables, grant) => {
      enforce(grant, toRead.service(inDefaultTenant(request.ServiceName)));
      return gatewaysTo(tables, request.ServiceName);
    });
    return { Nodes: value.map(healthRecord), ...meta };
  }),
});
