/** The server's URL, without a trailing slash. */
export const SERVER = new URL('..', location.origin + location.pathname).href.replace(/\/$/, '');

/**
 * Returns the identifier by which clients address a queue.
 *
 * @param {Queue} queue
 */
export function queueAddress({ api, account, key, attributes }) {
  return api === 'OCI'
    ? { kind: 'OCID', text: attributes.id }
    : { kind: 'URL', text: `${SERVER}/${api === 'SQS' ? account : 'queues'}/${key}` };
}

/** A template tag for shell commands. The shell reads each value as one word, and interprets nothing in it. */
export function shell(texts, ...values) {
  const quoted = (value) => (/^[\w%:./-]+$/.test(value) ? value : `'${value.replaceAll("'", "'\\''")}'`);
  return String.raw({ raw: texts }, ...values.map(quoted));
}

/** The start of an AWS CLI command for this server. */
export function sqsCommand(operation, region) {
  return (
    'AWS_ACCESS_KEY_ID=x AWS_SECRET_ACCESS_KEY=x ' +
    shell`aws sqs ${operation} --region ${region} --endpoint-url ${SERVER}`
  );
}

/**
 * A shell command that posts to OCI Queue.
 *
 * @param {string} path below that of the queues
 * @param {object} body
 */
export function ociCommand(path, body) {
  const url = `${SERVER}/20210201/queues${path}`;
  return shell`curl ${url} -H 'Content-Type: application/json' -d ${JSON.stringify(body)}`;
}

/**
 * A shell command that sends an SQS message again. All of it is in one JSON text, because the AWS CLI would read the
 * file that a body such as `file:///etc/passwd` names, and without control characters, which could end the text when it
 * is pasted into a terminal.
 *
 * @param {Queue} queue
 * @param {Message} message
 */
export function sendCommand(queue, { body, attributes, messageGroup, deduplicationId, systemAttributes }) {
  const trace = systemAttributes?.AWSTraceHeader;
  const input = {
    QueueUrl: queueAddress(queue).text,
    MessageBody: body,
    MessageGroupId: messageGroup,
    MessageDeduplicationId: deduplicationId,
    MessageAttributes: attributes?.length
      ? Object.fromEntries(
          attributes.map(({ name, type, value, binary }) => [
            name,
            { DataType: type, [binary ? 'BinaryValue' : 'StringValue']: value },
          ]),
        )
      : undefined,
    MessageSystemAttributes: trace && { AWSTraceHeader: { DataType: 'String', StringValue: trace } },
  };
  const json = JSON.stringify(input).replace(/['\x7f-\x9f\u2028\u2029]/g, escaped);
  return sqsCommand('send-message', queue.region) + shell` --cli-input-json ${json}`;
}

function escaped(character) {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}
