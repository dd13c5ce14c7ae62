import { Controller } from '@nestjs/common';
import { lacksAmong, toRead, may } from '@tribune/acl';
import type { KvEntry } from '@tribune/model';
import type { Topic } from '@tribune/protocol';
import { isUnder, localName, type StoredName } from '@tribune/tenancy';
import { SingleReads } from '../../answers/single-reads';
import type { Call } from '../../call';
import type { Reply } from '../../reply';
import { Serves } from '../../route';

const sessionsAndKeys = (prefix: StoredName): readonly Topic[] => [{ kind: 'sessions' }, { kind: 'kvPrefix', prefix }];

/** Which keys sessions have locked. In Consul only a key tells its session. */
@Controller()
export class LocksController {
  constructor(private readonly reads: SingleReads) {}

  /** With `prefix` and `separator` as a listing of keys has them. Who may read a key may know that it is locked. */
  @Serves('GET /v1/session/locks')
  async ofKeys(call: Call): Promise<Reply> {
    const [prefix, separator] = [call.qualify(call.query.get('prefix')), call.query.get('separator')];
    const isAsked = ({ key }: KvEntry): boolean =>
      isUnder(prefix, key) && (separator === '' || !key.includes(separator, prefix.length));
    return this.reads.answer(call, sessionsAndKeys(prefix), async ({ sessions, kv }, grant, run) => {
      const { authorizer } = grant;
      const held: KvEntry[] = [];
      await run.each([...sessions.rows()], ({ id }) => void held.push(...kv.heldBy(id).filter(isAsked)));
      const visible = held.filter(({ key }) => may(authorizer, toRead.key(key)));
      if (visible.length < held.length)
        grant.noteLacks?.(
          lacksAmong(
            authorizer,
            held.values().map(({ key }) => toRead.key(key)),
          ),
        );
      const locks = visible.map(({ key, session }) => ({ Session: session, Key: localName(key) }));
      return { members: { Locks: locks }, isFiltered: visible.length < held.length };
    });
  }

  @Serves('GET /v1/session/locks/{node}')
  async onNode(call: Call): Promise<Reply> {
    const node = call.qualifyNode(call.requiredTail('Missing node name'));
    return this.reads.answer(call, sessionsAndKeys(call.qualify('')), async ({ sessions, kv }, grant) => {
      const { authorizer } = grant;
      const held = sessions
        .onNode(node)
        .flatMap((session) => kv.heldBy(session.id).map(({ key }) => ({ session, key })));
      const visible = held.filter(
        ({ session, key }) => may(authorizer, toRead.session(session)) && may(authorizer, toRead.key(key)),
      );
      const needed = held.values().flatMap(({ session, key }) => [toRead.session(session), toRead.key(key)]);
      if (visible.length < held.length) grant.noteLacks?.(lacksAmong(authorizer, needed));
      return {
        members: { Locks: visible.map(({ session, key }) => ({ Session: session.id, Key: localName(key) })) },
        isFiltered: visible.length < held.length,
      };
    });
  }
}
