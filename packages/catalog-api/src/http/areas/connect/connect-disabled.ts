import { serverError, type HttpError } from '@tribune/platform/http-error';

export const connectDisabled = (): HttpError => serverError('Connect must be enabled in order to use this endpoint');
