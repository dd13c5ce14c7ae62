/** Requests to other programs: what Node does differently than Go's clients is mended here. */
export { arePlain, headerText, headerValue, validHeaders } from './header-text';
export { proxyOf, throughProxy, tunnelThrough } from './through-proxy';
export { announcesBody, inviteBody } from './body';
export { connectionPair } from './connection-pair';
export { cutOffWhenStalled, endBody, STALLED_READER_MS, UnsentBodies } from './unread-answers';
export { percentDecode, Query } from './query';
export { redirectOf, REQUESTS_MAX } from './redirect';
export { sendRequest, type Asked, type RequestBody } from './send-request';
export { acceptSloppyAnswer } from './sloppy-answers';
export { expectedServer } from '../tls/server-name';
export { throughGuard } from './through-guard';
