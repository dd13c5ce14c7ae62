import { record, text, type ValueOf } from '@tribune/http-api';
import { head, listOf, meta, metaProblems, type Kind } from '../kind';

const type = record('FileSystemCertificateConfigEntry', { ...head, Certificate: text, PrivateKey: text, ...meta });

/** Paths of a certificate and its key on the machines of the API gateways. */
export const fileSystemCertificate: Kind<ValueOf<typeof type>> = {
  kind: 'file-system-certificate',
  type,
  problemOf: ({ Meta }) => listOf(metaProblems(Meta)),
};
