import { schema } from '../description/json-schema';
import { WATCHERS_MAX } from '../description/choices';

const { integer, string, list, object, oneOf, described, titled } = schema;

export const restoredSchema = titled(
  'RestoredKeys',
  object({
    Revision: described('Of the transaction, or of the state that was read', integer),
    RestoredTo: described('The keys are as they were after this revision', integer),
    Changes: list(object({ Key: string, Action: oneOf('create', 'update', 'delete') })),
    Kept: described(
      'Keys that were different and stay as they are: a session holds them, they were written after the change that is undone, or their old version is not known any more',
      list(object({ Key: string, Reason: oneOf('locked', 'changed', 'unknown'), Session: string })),
    ),
  }),
);

export const watchersSchema = titled(
  'KeyWatchers',
  object(
    {
      Watchers: described('Clients that wait for changes of this key, or of all that begin like it', integer),
      Clients: described(
        `At most ${WATCHERS_MAX} kinds of them, at agents whose nodes the token may read`,
        list(
          titled(
            'KeyWatcher',
            object({
              Node: described('The agent that they query', string),
              Address: string,
              Description: described('Of their token', string),
              Watches: described('The key, or the beginning of those that they watch', string),
              Count: integer,
            }),
          ),
        ),
      ),
    },
    {
      AgentsAsked: integer,
      AgentsSilent: described('Their clients are not counted', integer),
    },
  ),
);
