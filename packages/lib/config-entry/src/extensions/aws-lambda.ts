import { bool, record, text } from '@tribune/http-api';
import { listOf } from '../kind';
import { checkOf } from './arguments';

/** Turns requests for a service into calls of a function. */
export const awsLambda = record('awsLambda', { ARN: text, PayloadPassthrough: bool, InvocationMode: text });

export const awsLambdaProblem = checkOf(awsLambda, ({ ARN }) => listOf(ARN === '' ? ['ARN is required'] : []));
