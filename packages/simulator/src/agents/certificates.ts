export { agentAuthority, tlsFilesOf, tlsSettingsOf } from '@tribune/testkit';
