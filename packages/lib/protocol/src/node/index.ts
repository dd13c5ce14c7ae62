/** Only programs that run some of a node's components load this. */
export { REPORT_INTERVAL_MS, SILENCE_MS_MAX } from '../api/node';
export { serveAttachments } from './attach-stream';
export { AttachmentState } from './attachment-state';
export { requiringToken, sendingToken } from './component-token';
export { connectNodeHttp } from './node-http';
export { componentsAt, serveNodeStatus } from './node-status';
export { OwnerStream } from './owner-stream';
export { RoutedChannel } from './routed-channel';
