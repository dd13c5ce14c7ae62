/**
 * The certificate authority of the service mesh. `@tribune/authority/root` and `@tribune/authority/vault` are loaded when they are needed.
 * @packageDocumentation
 */
export { CertificateAuthority, type ServerAuthority } from './certificate-authority';
export { issuingChain, judgedBy, rootOfAuthority, storedRoots } from './issuing-chain';
export { initialConfiguration, type CertificateAuthorityOptions } from './options';
export { SkippedLogin } from './remote-authority';
export { rootId } from './root-id';
export { isServerName } from './server-name';
export { signingAuthority } from './signing-authority';
export { storedConfiguration } from './stored-configuration';
export { tryAuthority } from './trial';
