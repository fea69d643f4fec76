import { exchange } from './api.js';

/**
 * The JSON schema of queue files, `openapi/queues.schema.json`, from which the console builds its forms. Three phrases
 * in an attribute's description affect its field: "Cannot be changed", "FIFO only" and "Stored and returned".
 */
let schema;

/** @param definition such as `ociConsumerGroup` */
export async function format(definition) {
  schema ??= await exchange(new URL('queues.schema.json', location.origin + location.pathname));
  return schema.$defs[definition].properties;
}

/** The members of OCI's `fifoConfig` that leave a choice. Forms show them as attributes of their own. */
export const FIFO_CONFIG = ['isContentBasedDedupEnabled', 'deduplicationWindowSeconds'];

export async function queueFormat(api) {
  const properties = await format({ SQS: 'sqsQueue', OCI: 'ociQueue', MNS: 'mnsQueue' }[api]);
  return Object.fromEntries(
    Object.entries(properties).flatMap(([name, definition]) =>
      name === 'fifoConfig' ? FIFO_CONFIG.map((each) => [each, definition.properties[each]]) : [[name, definition]],
    ),
  );
}

const OF_FILES = ['account', 'region', 'copyTo', 'moveTo', 'RedrivePolicy', 'consumerGroups', 'definedTags'];

/** The names of the attributes that a form can have, without the name of the queue. */
export function attributeNames(properties) {
  return Object.keys(properties).filter((name) => !OF_FILES.includes(name) && name !== 'name');
}

/** Whether an attribute can be set only when a queue is created. */
export const isFixed = (name, { description }) =>
  name === 'FifoQueue' || name === 'compartmentId' || /Cannot be changed/.test(description);

/** Whether an attribute is rarely needed, so that forms show it apart from the main ones. */
export const isMinor = ({ type, description }) =>
  (/Stored and returned|FIFO only/.test(description) && !/Cannot be changed/.test(description)) ||
  String(type).includes('object');

/** The APIs have different names for the same thing, and some are misleading. */
const LABELS = {
  QueueArn: 'ARN',
  id: 'OCID',
  compartmentId: 'Compartment',
  FifoQueue: 'FIFO',
  deadLetterQueue: 'Dead-letter queue',
  freeformTags: 'Tags',
  DlqPolicy: 'Dead-letter queue',
  DelaySeconds: 'Delivery delay',
  MessageRetentionPeriod: 'Retention period',
  retentionInSeconds: 'Retention period',
  visibilityInSeconds: 'Visibility timeout',
  ReceiveMessageWaitTimeSeconds: 'Receive wait time',
  PollingWaitSeconds: 'Receive wait time',
  timeoutInSeconds: 'Receive wait time',
  deadLetterQueueDeliveryCount: 'Maximum receives',
  ContentBasedDeduplication: 'Content-based deduplication',
  isContentBasedDedupEnabled: 'Content-based deduplication',
  maxInflightPerChannel: 'Batches in flight per channel',
  isEnabled: 'Enabled',
  displayName: 'Name',
};

/** Returns the label of an attribute, such as "Visibility timeout" for `VisibilityTimeout`. */
export function labelOf(name) {
  const words = name
    .replace(/(In)?Seconds$/, '')
    .replace(/(?<=[a-z])(?=[A-Z])/g, ' ')
    .toLowerCase()
    .replace(/\b(arn|fifo|id|kms|sqs|sse|url)\b/g, (word) => word.toUpperCase());
  return LABELS[name] ?? words[0].toUpperCase() + words.slice(1);
}

/** Returns the unit of a numeric attribute. */
export function unit(name) {
  return /Seconds|Timeout|Period/.test(name) ? 'seconds' : /Size/.test(name) ? 'bytes' : undefined;
}
