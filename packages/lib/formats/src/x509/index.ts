/** Certificates. Apart from the rest, because few processes issue any. */
export type { CertificateContent, Issuer } from './content';
export { crossSign, issue, requestFor, selfSign, subjectKeyIdOf } from './issue';
export { judgeChain, renewalMsOf, type JudgedChain, type Renewal } from './judged-chain';
export { barredName } from './name-constraints';
export { keyKindOf, newAuthorityKey, newPrivateKey, publicKeyOf, type KeyKind } from '@tribune/platform';
export { readRequest, type RequestedCertificate } from './read-request';
