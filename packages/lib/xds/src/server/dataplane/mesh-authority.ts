import { activeRoot, certificateRootOf } from '@tribune/mesh';
import { CERTIFICATE_ROOT, trustDomainOf, type CertificateRoot } from '@tribune/model';
import type { AuthorityApi, ConnectCaProto, Implementation, Sent } from '@tribune/protocol';
import type { StateCollaborators } from '../followed-state';
import { followed, granted } from './answered';

/** Tells clients which certificates services of the mesh trust, and issues some. */
export const meshAuthority = (
  collaborators: StateCollaborators & { readonly authority: Pick<AuthorityApi, 'signRequest'> },
): Implementation<ConnectCaProto['ConnectCAService']> => ({
  sign: granted(collaborators, async ({ csr }, _grant, token) => ({
    certPem: await collaborators.authority.signRequest(csr, token),
  })),

  watchRoots: followed(collaborators, (_request, { entries }) => {
    const rows = entries.ofKind(CERTIFICATE_ROOT);
    const active = activeRoot(rows);
    const answer = {
      activeRootId: active?.id ?? '',
      trustDomain: active ? trustDomainOf(active) : '',
      roots: rows.map((row) => rootToWire(certificateRootOf(row))),
    };
    return { watch: [`entries/${CERTIFICATE_ROOT}`], answer };
  }),
});

const rootToWire = (root: CertificateRoot): Sent<ConnectCaProto['CARoot']> => ({
  ...{ id: root.id, name: root.name, serialNumber: root.serialNumber, signingKeyId: root.signingKeyId },
  ...{ rootCert: root.certificate, intermediateCerts: root.intermediates ?? [], active: root.isActive },
  rotatedOutAt: root.rotatedOutAt
    ? { seconds: Math.floor(Date.parse(root.rotatedOutAt) / 1_000), nanos: undefined }
    : undefined,
});
