import type { Response } from './messages';

/** A keyring operation, a report or a login over gRPC stops waiting for the other agents when its time is up. */
const CUT_SHORT = /nodes reported success|"ServersMissing":[1-9]|the servers do not answer/;
/** A write that has lost against others of its kind too often is refused, and was not executed. */
const CROWDED_OUT = /too many writes of .* at the same time|related objects are being written all the time/;
const SHORTEST_LIMIT_MS = 200;
const ATTEMPTS = 10;

/** Sends a request again only if the program says that a limit of time or attempts has ended it, which happens on a busy machine. */
export async function withinTimeLimits(send: () => Promise<Response>): Promise<Response> {
  for (let attempt = 1; ; attempt++) {
    const startMs = performance.now();
    const response = await send();
    const isCutShort = performance.now() - startMs >= SHORTEST_LIMIT_MS && CUT_SHORT.test(response.body);
    const isCrowdedOut = response.status !== 200 && CROWDED_OUT.test(response.body);
    if (!(isCutShort || isCrowdedOut) || attempt === ATTEMPTS) return response;
  }
}
