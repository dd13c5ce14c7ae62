import { outliveReaders } from '@tribune/platform/process';
import type * as PieceModule from './run-piece';

/** A piece of an agent, which has started this program. */
outliveReaders();
void (require('./run-piece') as typeof PieceModule).runPiece();
