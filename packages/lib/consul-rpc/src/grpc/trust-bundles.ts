import type { UntypedServiceImplementation } from '@grpc/grpc-js';
import { entriesIn, exportedServices, isExported, isSameName } from '@tribune/config-entry';
import { CERTIFICATE_ROOT, ownTrust, PEER_MESH, recognizedPeers, type PeerMesh } from '@tribune/model';
import type { PeeringProto, Received } from '@tribune/protocol';
import { latestEntryIndex, type EntryRow, type ReadTables } from '@tribune/state-store';
import { inDefaultTenant } from '@tribune/tenancy';
import { entriesOfKind, type LocalState } from '../methods/local-state';
import { answeredCall } from './answered-call';

type BundlesRequest = Received<PeeringProto['TrustBundleListByServiceRequest']>;

const KINDS = [PEER_MESH, CERTIFICATE_ROOT, exportedServices.kind, 'sameness-group'];
const WATCHES = KINDS.map((kind) => `entries/${kind}`);

/** The authorities of peered clusters to which a service is exported. */
function peersOf(tables: ReadTables, { ServiceName: service, Kind: kind }: BundlesRequest): readonly EntryRow[] {
  const { entries } = tables;
  const isExportedTo = (peer: string): boolean => isExported(entriesIn(entries), inDefaultTenant(service), { peer });
  const peers = recognizedPeers(ownTrust(entries.ofKind(CERTIFICATE_ROOT)), entriesOfKind(tables, PEER_MESH));
  return peers.filter(({ name }) => kind === 'mesh-gateway' || isExportedTo(name));
}

function bundleOf({ name, value, createIndex, modifyIndex }: EntryRow): object {
  const { trustDomain, roots } = JSON.parse(value) as PeerMesh;
  const indexes = { CreateIndex: createIndex, ModifyIndex: modifyIndex };
  return { TrustDomain: trustDomain, PeerName: name, RootPEMs: roots, ExportedPartition: 'default', ...indexes };
}

/** Agents ask whom to trust before they configure any proxy. */
export function trustBundles(state: LocalState): UntypedServiceImplementation {
  const bundles = <Request>(
    choose: (tables: ReadTables, request: Request) => readonly EntryRow[],
    shape: (found: readonly object[]) => object,
  ) =>
    answeredCall<Request>((request) => async (options, signal) => {
      const query = (tables: ReadTables) => ({
        index: Math.max(1, latestEntryIndex(tables, KINDS)),
        watch: WATCHES,
        value: choose(tables, request).map(bundleOf),
      });
      const { value, ...meta } = await state.read({ ...options, AllowStale: true }, signal, query);
      return [{ Index: meta.Index, ...shape(value) }, meta];
    });
  return {
    trustBundleListByService: bundles<BundlesRequest>(peersOf, (Bundles) => ({ Bundles })),
    trustBundleRead: bundles<{ readonly Name: string }>(
      (tables, { Name }) => entriesOfKind(tables, PEER_MESH).filter(({ name }) => isSameName(name, Name)),
      ([Bundle]) => ({ Bundle }),
    ),
  };
}
