import { Controller } from '@nestjs/common';
import { toRead, toWrite } from '@tribune/acl';
import { aclModeRequest } from '@tribune/http-api';
import {
  ACL_MODE_LEVEL,
  ACL_MODE_SETTING,
  ACL_MODES,
  aclModeNamed,
  isWeakerMode,
  storedAclModeIn,
  type AclMode,
  type StoredAclMode,
} from '@tribune/model';
import { HttpError } from '@tribune/platform/http-error';
import { Fence, Writes } from '@tribune/replica';
import { setting } from '@tribune/state-store';
import { needs } from '../../answers/read-access';
import { Reads } from '../../answers/reads';
import type { Call } from '../../call';
import { decodeBytes } from '../../decode-body';
import { json, type Answering, type Reply } from '../../reply';
import { Serves } from '../../route';

const TOPICS = [{ kind: 'settings' }] as const;
const READS_ACL = needs(toRead.acl());

const modeJson = (stored: StoredAclMode | undefined): object => ({ Mode: '', ...stored });

/** The ACL mode that the cluster has stored. It only rises, unless an operator weakens it here. */
@Controller()
export class ModeController {
  constructor(
    private readonly reads: Reads,
    private readonly fence: Fence,
    private readonly writes: Writes,
  ) {}

  @Serves('GET /v1/acl/mode')
  read(call: Call): Answering | Promise<Answering> {
    return this.reads.serve(call, {
      topics: TOPICS,
      access: READS_ACL,
      family: 'session',
      evaluate: (tables) => {
        const { index, watch, value: row } = setting(tables, ACL_MODE_SETTING);
        return { index, watch, content: { kind: 'json', value: modeJson(storedAclModeIn(row?.value)) } };
      },
    });
  }

  @Serves('PUT /v1/acl/mode')
  async weaken(call: Call): Promise<Reply> {
    await call.caller.require(toWrite.acl());
    const body = await call.body();
    const mode = aclModeNamed(decodeBytes(call, body, aclModeRequest, true, 'Request decoding failed: ').Mode);
    if (!mode) throw new HttpError(400, `Mode must be one of ${ACL_MODES.join(', ')}`);
    const { value: row } = await this.fence.read(TOPICS, false, ({ settings }) => settings.get(ACL_MODE_SETTING));
    const next = changed(storedAclModeIn(row?.value), mode);
    const value = JSON.stringify(next);
    const command = { type: 'setting', name: ACL_MODE_SETTING, value, cas: row!.modifyIndex } as const;
    if (value === row!.value || (await this.writes.ask(command, call.caller))) return json(modeJson(next));
    throw new HttpError(409, 'the ACL mode has just changed: try again');
  }
}

/** A weakening can be taken back for as long as all servers enforce the former mode. */
function changed(stored: StoredAclMode | undefined, Mode: AclMode): StoredAclMode {
  if (!stored)
    throw new HttpError(
      409,
      `the cluster has not stored an ACL mode yet: that needs cluster level ${ACL_MODE_LEVEL}, and the same mode on all servers`,
    );
  const former = isWeakerMode(Mode, stored.Mode) ? stored.Mode : (stored.WeakenedFrom ?? stored.Mode);
  if (isWeakerMode(former, Mode))
    throw new HttpError(409, `the ACL mode rises to "${Mode}" once all servers have it in their configuration`);
  return former === Mode ? { Mode } : { Mode, WeakenedFrom: former };
}
