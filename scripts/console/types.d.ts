import type * as Console from '../../target/console-types/console';
import type * as TestTools from '../../target/console-types/test-tools';

/** Whether a path fits a pattern with variables, such as `/topics/{topic}`. */
type Fits<Path, Pattern> = Pattern extends `${infer Before}{${string}}${infer After}`
  ? Path extends `${Before}${infer Rest}`
    ? Rest extends `${string}/${infer Tail}`
      ? Fits<`/${Tail}`, After>
      : After extends ''
        ? true
        : false
    : false
  : Path extends Pattern
    ? true
    : false;

type Success<Responses> = Responses[keyof Responses & (200 | 201 | 202)] extends {
  content: { 'application/json': infer Body };
}
  ? Body
  : never;

type ResponseIn<Paths, Method extends string, Path extends string> = {
  [Pattern in keyof Paths]: true extends Fits<`/_polyqueue${Path}`, Pattern>
    ? Paths[Pattern] extends Record<Lowercase<Method>, { responses: infer Responses }>
      ? Success<Responses>
      : never
    : never;
}[keyof Paths];

declare global {
  /** The schemas of `openapi/console.yaml`. */
  type Schemas = Console.components['schemas'];
  /** The schemas of `openapi/test-tools.yaml`. */
  type ToolSchemas = TestTools.components['schemas'];

  /** The body of the response to a request below `/_polyqueue`; `never` if there is no such request. */
  type ResponseTo<Method extends string, Path extends string> =
    ResponseIn<Console.paths, Method, Path> | ResponseIn<TestTools.paths, Method, Path>;

  type Queue = Schemas['QueueDetails'];
  type ConsumerGroup = Schemas['ConsumerGroupView'];
  type Message = Schemas['MessageView'];

  /** What the address has after `?`. */
  type Filters = Record<string, string | undefined>;

  /** The properties of everything that shows a part of a queue. */
  interface QueueProps {
    api: import('../../src/main/resources/static/console/api.js').QueueApi;
    route: {
      queue: Pick<Queue, 'api' | 'account' | 'region' | 'key'>;
      message?: string;
      /** The key of the message that the send form begins with. */
      original?: string;
      filters: Filters;
    };
    queue: Queue;
    /** The consumer group whose messages are shown. */
    group: ConsumerGroup;
    clock: import('../../src/main/resources/static/console/format.js').Clock;
    /** Shows the result of a change above the tabs, or removes the last one. */
    report: (result?: string) => void;
  }
}
