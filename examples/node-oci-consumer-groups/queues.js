import { ConfigFileAuthenticationDetailsProvider } from 'oci-common';
import { QueueClient } from 'oci-queue';

export const client = new QueueClient({
  authenticationDetailsProvider: new ConfigFileAuthenticationDetailsProvider(process.env.OCI_CONFIG_FILE),
});
client.endpoint = process.env.MESSAGES_ENDPOINT;

export function send(queueId, value, customProperties = {}) {
  const message = { content: JSON.stringify(value), metadata: { customProperties } };
  return client.putMessages({ queueId, putMessagesDetails: { messages: [message] } });
}
