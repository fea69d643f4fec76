exports.consume = async (event) => {
  for (const record of event.Records) {
    console.log(`The function got: ${record.body}`);
  }
};

exports.failOnce = async ({ Records: [record] }) => {
  if (record.attributes.ApproximateReceiveCount === '1') throw new Error('The first invocation fails');
  console.log(`The second invocation got: ${record.body}`);
};
