/**
 * Forwards HTTP requests from an agent to a server, and streams the responses back.
 * @packageDocumentation
 */
export { REVIEWED_BYTES_MAX, type AnswerReview, type KeptAnswer } from './answer-review';
export { askJson } from './ask-json';
export { clientAddress, relayedSender, senderHeaders } from './origin';
export { OtherServers } from './other-servers';
export type { Asker, PassedAnswer, PassedCall } from './passed-call';
export {
  CONDITIONS,
  DATACENTERS_MAX,
  FROM_DATACENTER,
  passedBy,
  RequestRelay,
  type RelayedRequest,
} from './request-relay';
export { tokenAbroad } from './token-abroad';
export { withWanAddresses } from './wan-addresses';
export { connectionLost, isRepeatable } from './ask-server';
export { askForWhole, chosenHeaders } from './whole-answer';
