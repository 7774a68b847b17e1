import { adviceFor, type Circumstances } from './advice.js';
import type { AnswerCode, FieldCode } from './schema.js';

/** A field that was refused. */
export interface FieldError {
  /** A JSON pointer, such as `/email` or `/intents/0/to`. */
  path: string;
  code: FieldCode;
  /** What to do, for people. */
  detail: string;
}

/** What the Worker said of a refused request (RFC 9457). Some codes have members of their own, such as `decision`. */
export interface Problem {
  code: AnswerCode;
  detail?: string;
  errors?: FieldError[];
  [member: string]: unknown;
}

/** Why a call failed, after every repetition that made sense. Its message says what to do. It holds nothing of what was sent. */
export class SealpostError extends Error {
  override readonly name = 'SealpostError';
  /** The HTTP status; 0 where there was no answer. */
  readonly status: number;
  /** What a program branches on. `answer_unreadable`: it came from something between you and Sealpost. */
  readonly code: AnswerCode | 'no_answer' | 'answer_unreadable';
  /** The fields that have to change. */
  readonly errors: FieldError[];
  /** Whether it may have been written all the same. The very same call finds out, and sends nothing twice. */
  readonly mayHaveHappened: boolean;
  /** The whole answer, where it was one of Sealpost's. */
  readonly problem: Problem | undefined;

  constructor(status: number, problem: Problem | undefined, mayHaveHappened: boolean, cause?: unknown, call: Circumstances = {}) {
    const code = problem?.code ?? (status === 0 ? 'no_answer' : 'answer_unreadable');
    const errors = Array.isArray(problem?.errors) ? problem.errors : [];
    super(`Sealpost: ${status === 0 ? '' : `${status} `}${code}. ${adviceFor(status, problem, mayHaveHappened, call, cause)}`, { cause });
    this.status = status;
    this.code = code;
    this.errors = errors;
    this.mayHaveHappened = mayHaveHappened;
    this.problem = problem;
  }
}
