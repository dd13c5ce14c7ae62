/** Certificates. Apart from the rest, because few processes issue any. */
export type { CertificateContent, Issuer } from './content';
export { crossSign, issue, pathLengthOf, requestFor, selfSign, subjectKeyIdOf } from './issue';
export { keyKindOf, newAuthorityKey, newPrivateKey, publicKeyOf, type KeyKind } from './private-key';
export { readRequest, type RequestedCertificate } from './read-request';
