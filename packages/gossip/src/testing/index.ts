/** The production core in virtual time, pools behind lossy links, stock agents, and encoders for test packets. */
export { suspicionLimits } from '../core/suspicion';
export { BroadcastQueue, retransmitLimit } from '../core/broadcast-queue';
export type { Endpoint, Message, PushedState, StateExchange } from '../core/messages';
export { pushPullIntervalMs } from '../core/push-pull';
export { gossipMetrics } from '../metrics';
export { encodeTags } from '../serf/tags-codec';
export { measureMessage } from '../transport/codec/message-codec';
export { PoolTransport } from '../transport/pool-transport';
export { PacketCodec } from '../transport/codec/packet-codec';
export { Keyring } from '../transport/keyring/keyring';
export { rotateKeysUnderLoad } from './key-rotation';
export { LossyRelay } from './lossy-relay';
export { SimPool, type SimFact } from './sim-pool';
export { StockConsul } from './stock-consul';
export { StockAgent } from './stock-serf';
