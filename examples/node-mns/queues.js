import MNSClient from '@alicloud/mns';

export const mns = new MNSClient(process.env.MNS_ACCOUNT_ID, {
  endpoint: process.env.MNS_ENDPOINT,
  accessKeyId: process.env.ALIBABA_CLOUD_ACCESS_KEY_ID,
  accessKeySecret: process.env.ALIBABA_CLOUD_ACCESS_KEY_SECRET,
});

/** Uses Base64, because the SDK does not escape a body for XML. */
export function send(queue, value) {
  return mns.sendMessage(queue, { MessageBody: Buffer.from(JSON.stringify(value)).toString('base64') });
}
