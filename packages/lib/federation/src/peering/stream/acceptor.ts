import type { Random } from '@tribune/platform';
import { RpcError, RpcStatus, type PeerCall, type PeerCalls } from '@tribune/protocol';
import { peeringWithId, type Peering } from '../peering';
import { IncomingMessages } from './incoming-messages';
import { deletedPeering, isSameSecret, type PeerStreams } from './peer-streams';

/** What clusters that use our peering tokens ask for. Each server answers. */
export class PeerAcceptor implements PeerCalls {
  constructor(
    private readonly streams: PeerStreams,
    private readonly random: Random,
  ) {}

  async exchangeSecret(peerId: string, secret: string): Promise<string> {
    await this.streams.rows.current();
    const nextSecret = this.random.uuid();
    let isValid = false;
    // Somebody else could use it at the same time.
    const edit = (before: Peering): Peering | undefined => {
      isValid = before.State !== 'TERMINATED' && isSameSecret(before.secret, secret);
      return isValid ? { ...before, secret: '', stream: { secret: '', ...before.stream, nextSecret } } : undefined;
    };
    await this.streams.rows.change(peerId, edit, 'the peering token was used');
    if (!isValid) throw new RpcError(RpcStatus.PERMISSION_DENIED, 'invalid peering establishment secret');
    return nextSecret;
  }

  async stream(call: PeerCall): Promise<void> {
    const messages = new IncomingMessages(call);
    await this.streams.rows.current();
    const open = (await messages.next())?.open;
    if (!open) throw new RpcError(RpcStatus.INVALID_ARGUMENT, 'the first message of a stream must be: open');
    const { PeerID: id, StreamSecretID: secret, Remote } = open;
    const deleted = deletedPeering(this.streams, id);
    if (deleted && isSameSecret(deleted.stream?.secret, secret)) {
      call.write({ terminated: {} });
      await this.streams.rows.forgetDeleted(deleted);
      throw new RpcError(RpcStatus.ABORTED, `the peering is deleted: ${id}`);
    }
    const peering = await this.admit(id, secret, Remote?.Datacenter ?? '');
    await this.streams.hold(peering, call, messages, { kind: 'acceptor' });
  }

  /** Its secret becomes that of the stream if it is the next one. */
  private async admit(id: string, secret: string, datacenter: string): Promise<Peering> {
    const { view } = this.streams.rows;
    const known = peeringWithId(view.tables, id);
    if (!known) throw new RpcError(RpcStatus.INVALID_ARGUMENT, `unknown PeerID: ${id}`);
    if (known.State === 'TERMINATED') throw new RpcError(RpcStatus.ABORTED, `the peering is terminated: ${id}`);
    if (known.stream?.peerId !== undefined)
      throw new RpcError(RpcStatus.INVALID_ARGUMENT, 'the wrong end of the peering is being dialed');
    let isValid = false;
    const edit = (before: Peering): Peering | undefined => {
      const { stream } = before;
      isValid = isSameSecret(stream?.secret, secret);
      if (isValid) return undefined;
      // A row from before 0.2.0 has the secret that the peer's row names as that of the stream.
      const isEarlier = !stream && before.State === 'ACTIVE' && isSameSecret(before.secret, secret);
      isValid = isEarlier || isSameSecret(stream?.nextSecret, secret);
      if (!isValid) return undefined;
      const Remote = { Partition: '', Datacenter: datacenter };
      return { ...before, State: 'ACTIVE', Remote, stream: { ...stream, secret, nextSecret: undefined } };
    };
    await this.streams.rows.change(id, edit, 'the peer is connected');
    if (!isValid) throw new RpcError(RpcStatus.PERMISSION_DENIED, 'invalid peering stream secret');
    return peeringWithId(view.tables, id)!;
  }
}
