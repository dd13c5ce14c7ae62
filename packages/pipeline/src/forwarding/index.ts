/**
 * Forwards HTTP requests from an agent to a server, and streams the responses back.
 * @packageDocumentation
 */
export { askJson } from './ask-json';
export { clientAddress, relayedSender, senderHeaders } from './origin';
export { OtherServers } from './other-servers';
export { COPIED_BYTES_MAX, type KeptAnswer, type OutageCopy } from './outage-copy';
export type { Asker, PassedAnswer, PassedCall } from './passed-call';
export { DATACENTERS_MAX, FROM_DATACENTER, passedBy, RequestRelay } from './request-relay';
export { tokenAbroad } from './token-abroad';
export { withWanAddresses } from './wan-addresses';
export { connectionLost, isRepeatable } from './ask-server';
export { askForWhole, chosenHeaders } from './whole-answer';
